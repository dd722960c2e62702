package dev.holdpoint.e2e.suites;

import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.dev.TestSummary;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records the tests of each class that passes in the file {@code -Dholdpoint.passed}, so that a long run can be resumed. A class with a failure
 * or a skip runs again as a whole.
 */
public final class PassedTests implements TestExecutionListener {
    private final Optional<Path> file;
    private final Set<TestIdentifier> unsuccessful = ConcurrentHashMap.newKeySet();
    private volatile TestPlan plan;

    public PassedTests() {
        this(Optional.of(System.getProperty("holdpoint.passed", ""))
                .filter(name -> !name.isEmpty())
                .map(Path::of));
    }

    PassedTests(Optional<Path> file) {
        this.file = file;
    }

    static String key(TestMethod test) {
        return test.type().getName() + "#" + test.method().getName();
    }

    Set<String> read() {
        return file.flatMap(TextFile::readIfThere).orElse("").lines().collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        unsuccessful.add(test);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (!counts(result)) {
            unsuccessful.add(test);
        } else if (file.isPresent()
                && plan.getParent(test).filter(plan.getRoots()::contains).isPresent()
                && Collections.disjoint(plan.getDescendants(test), unsuccessful)) {
            Set<String> passed = read();
            plan.getDescendants(test)
                    .forEach(one -> one.getSource()
                            .flatMap(TestMethod::of)
                            .map(PassedTests::key)
                            .ifPresent(passed::add));
            TextFile.write(file.get(), String.join("\n", passed) + "\n");
        }
    }

    private static boolean counts(TestExecutionResult result) {
        return switch (result.getStatus()) {
            case SUCCESSFUL -> true;
            case FAILED -> false;
            case ABORTED ->
                result.getThrowable().map(Throwable::getMessage).orElse("").contains(TestSummary.NOT_APPLICABLE);
        };
    }
}
