package dev.holdpoint.e2e.suites;

import dev.holdpoint.devtools.cluster.Conda;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Without a conda client, skips the tests that need programs. Compiling those with Go takes longer than the tests. */
public final class ToolsCondition implements ExecutionCondition {
    private final SuiteList list = SuiteList.read();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Class<?> type = context.getRequiredTestClass();
        List<Method> methods = context.getTestMethod().map(List::of).orElseGet(() -> testsOf(type));
        return skips(System.getenv(), type, methods)
                ? ConditionEvaluationResult.disabled(
                        "needs programs from conda-forge. Put micromamba, mamba or conda on"
                                + " the PATH, or set HOLDPOINT_TOOLS=go to compile them")
                : ConditionEvaluationResult.enabled("its programs can be installed");
    }

    static List<Method> testsOf(Class<?> type) {
        return AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN);
    }

    boolean skips(Map<String, String> environment, Class<?> type, List<Method> methods) {
        return !"go".equals(environment.get("HOLDPOINT_TOOLS"))
                && Conda.find(environment).isEmpty()
                && !methods.isEmpty()
                && methods.stream()
                        .allMatch(method -> list.entryOf(new TestMethod(type, method))
                                .filter(entry -> !entry.needs().equals("nothing"))
                                .isPresent());
    }
}
