package dev.holdpoint.e2e.cluster;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.suites.FastSuite;
import dev.holdpoint.e2e.suites.SharedCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Gives tests a {@link TestCluster}: one per JVM, started when the first test asks for it and stopped after the last. Where
 * it cannot run, each test is skipped by its name with the condition that failed. The cluster gets a node only if one of its test classes
 * {@link NeedsPods}.
 *
 * <p>{@code -Dholdpoint.cluster=NAME} takes or starts the cluster of that name and leaves it running.
 */
public final class ClusterExtension extends SharedCluster<TestCluster> implements ExecutionCondition {

    static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    public ClusterExtension() {
        super(TestCluster.class);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            return ConditionEvaluationResult.enabled("methods are judged one by one, so that each is named");
        }
        return trouble(needsPods(context))
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("the cluster can run here"));
    }

    private static boolean needsPods(ExtensionContext context) {
        return needsPods(context.getRequiredTestClass());
    }

    private static boolean needsPods(Class<?> tests) {
        return AnnotationSupport.isAnnotated(tests, NeedsPods.class);
    }

    /** Why a cluster, or one with pods, cannot run here; empty when it can. */
    public static Optional<String> trouble(boolean needsPods) {
        FastSuite.forbid("a cluster");
        if (!System.getProperty("os.name").equals("Linux")) {
            return Optional.of("the native cluster needs Linux, this is " + System.getProperty("os.name"));
        }
        return needsPods && NodeRequirements.probe() instanceof Pods.DoNotRun(String reason)
                ? Optional.of("no pods here: " + reason)
                : Optional.empty();
    }

    @Override
    protected TestCluster start(ExtensionContext context) {
        trouble(needsPods(context)).ifPresent(why -> abort(why));
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        Optional<String> kept = Optional.ofNullable(System.getProperty("holdpoint.cluster"));
        // A kept cluster also serves later runs, whose needs are unknown.
        boolean withNode = kept.isPresent() || unfinishedUsers().anyMatch(ClusterExtension::needsPods);
        NativeCluster cluster = alone(cache, () -> {
            if (kept.isEmpty()) {
                stopAbandoned(cache, progress);
            }
            NativeCluster.Options usual =
                    NativeCluster.Options.of(ROOT, cache, kept.orElseGet(() -> OwnClusters.name("test")), progress);
            NativeCluster one = new NativeCluster(withNode ? usual : usual.withoutNode("no selected test needs them"));
            one.up();
            return one;
        });
        new Release(ROOT, cluster.kubectl(), cluster, TestCluster.VALUES).install();
        return new TestCluster(ROOT, cluster, kept.isPresent() ? () -> {} : () -> remove(cluster, cache));
    }

    private static void remove(NativeCluster cluster, Cache cache) {
        cluster.down();
        FileTree.delete(cache.folder("clusters", OwnClusters.name("test")));
    }

    /** Clusters of test runs that were killed before they could stop theirs. */
    static void stopAbandoned(Cache cache, Progress progress) {
        for (String name : clusters(cache)) {
            if (OwnClusters.isAbandoned(name)) {
                progress.say("stopping the cluster " + name + ", which a killed test run left behind");
                named(name, cache, progress).down();
                FileTree.delete(cache.folder("clusters", name));
            }
        }
    }

    private static List<String> clusters(Cache cache) {
        try (Stream<Path> folders = Files.list(cache.folder("clusters"))) {
            return folders.map(folder -> folder.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static NativeCluster named(String name, Cache cache, Progress progress) {
        return new NativeCluster(NativeCluster.Options.of(ROOT, cache, name, progress));
    }

    /** An API server of one test's own, without a node. */
    static NativeCluster server(Cache cache, String name, UnaryOperator<NativeCluster.Options> more) {
        Progress progress = new Progress(System.err, cache);
        return alone(cache, () -> {
            stopAbandoned(cache, progress);
            NativeCluster one = new NativeCluster(more.apply(NativeCluster.Options.of(ROOT, cache, name, progress)
                    .withoutNode("this test needs an API server alone")));
            orDown(one, one::up);
            return one;
        });
    }

    /** What did not start would take its part of the processors from all tests that follow. */
    static void orDown(NativeCluster cluster, Runnable start) {
        try {
            start.run();
        } catch (RuntimeException e) {
            try {
                cluster.down();
            } catch (RuntimeException left) {
                e.addSuppressed(left);
            }
            throw e;
        }
    }

    /** Two test runs that start at once must not choose the same addresses, nor two threads of one. */
    static NativeCluster alone(Cache cache, Supplier<NativeCluster> work) {
        FastSuite.forbid("a cluster");
        Path file = cache.folder("clusters").resolveSibling("choosing-addresses.lock");
        synchronized (ClusterExtension.class) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                return lock.isValid() ? work.get() : null;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot lock " + file, e);
            }
        }
    }
}
