package dev.holdpoint.e2e.suites;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Tracks the top-level test classes of this run that have not finished. */
public final class UnfinishedClasses implements TestExecutionListener {
    private static final Map<String, Class<?>> BY_ID = new ConcurrentHashMap<>();

    static Stream<Class<?>> all() {
        return BY_ID.values().stream();
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        plan.getRoots().stream()
                .flatMap(engine -> plan.getChildren(engine).stream())
                .forEach(test -> {
                    if (test.getSource().orElse(null) instanceof ClassSource source) {
                        BY_ID.put(test.getUniqueId(), source.getJavaClass());
                    }
                });
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        BY_ID.remove(test.getUniqueId());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        BY_ID.remove(test.getUniqueId());
    }
}
