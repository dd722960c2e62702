package dev.holdpoint.e2e.path;

import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.suites.SharedCluster;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Gives scenarios the {@link TestInstallation}. Where pods do not run, each scenario is skipped by its name, with the reason. */
final class PathExtension extends SharedCluster<TestInstallation>
        implements ExecutionCondition, TestExecutionExceptionHandler {
    PathExtension() {
        super(TestInstallation.class);
    }

    @Override
    protected TestInstallation start(ExtensionContext context) {
        return TestInstallation.on(InstalledCluster.start("path"));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            return ConditionEvaluationResult.enabled("methods are judged one by one, so that each is named");
        }
        return InstalledCluster.trouble()
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("pods run here"));
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        TestInstallation place = running(context).orElse(null);
        if (failure instanceof AssertionError && place != null) {
            throw new AssertionError(failure.getMessage() + RoleLogs.tail(place.admin()), failure);
        }
        throw failure;
    }
}
