package dev.holdpoint.e2e.path;

import dev.holdpoint.e2e.cluster.InstalledCluster;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Gives scenarios the {@link TestInstallation} where they happen: one per name and JVM, started for the first and stopped after the last.
 * Where pods do not run, each scenario is skipped by its name, with the reason.
 */
final class PathExtension implements ExecutionCondition, ParameterResolver, TestExecutionExceptionHandler {
    private static final Namespace HERE = Namespace.create(PathExtension.class);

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
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestInstallation.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(HERE)
                .computeIfAbsent(
                        name(context),
                        name -> TestInstallation.on(InstalledCluster.start(name)),
                        TestInstallation.class);
    }

    private static String name(ExtensionContext context) {
        return WhichPlace.of(context.getRequiredTestClass());
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        TestInstallation place = context.getRoot().getStore(HERE).get(name(context), TestInstallation.class);
        if (failure instanceof AssertionError && place != null) {
            throw new AssertionError(failure.getMessage() + RoleLogs.tail(place.admin()), failure);
        }
        throw failure;
    }
}
