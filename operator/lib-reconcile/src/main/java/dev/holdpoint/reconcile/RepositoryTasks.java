package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a periodic task for each repository in a thread of its own, so that a slow or dead server delays only its own
 * repository. A repository's task is skipped while its last run is still going. One thread calls {@link #run} at a time.
 *
 * @param <T> a repository, or what belongs to one
 */
public final class RepositoryTasks<T> {
    private static final Logger LOG = LoggerFactory.getLogger(RepositoryTasks.class);

    /** {@link #run} waits this long at most, and not at all for a repository whose last run took longer. */
    static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Duration CHECK_EVERY = Duration.ofMillis(50);

    private final String name;
    private final Function<T, ?> key;
    private final Clock steady;
    private final Map<Object, Run> runs = new HashMap<>();

    private static final class Run {
        Thread thread;
        volatile boolean slow;
    }

    /**
     * @param name of the task, for the log
     * @param key equal for the same repository in each call
     */
    public RepositoryTasks(String name, Function<T, ?> key, Clock steady) {
        this.name = name;
        this.key = key;
        this.steady = steady;
    }

    /** For a task that handles all stacks of a repository, as {@link #grouped} gives them. */
    public static RepositoryTasks<List<InfrastructureStack>> ofStacks(String name, Clock steady) {
        return new RepositoryTasks<>(name, stacks -> stacks.getFirst().getSpec().repository, steady);
    }

    /** One list for each repository. */
    public static Collection<List<InfrastructureStack>> grouped(List<InfrastructureStack> stacks) {
        return stacks.stream()
                .collect(Collectors.groupingBy(stack -> stack.getSpec().repository))
                .values();
    }

    /** Returns when the fast repositories are done. The only repository of an installation is handled in this thread. */
    public void run(Collection<T> repositories, Consumer<T> task) {
        Set<Object> keys = repositories.stream().map(key).collect(Collectors.toSet());
        runs.entrySet()
                .removeIf(run ->
                        !keys.contains(run.getKey()) && !run.getValue().thread.isAlive());
        if (repositories.size() == 1 && runs.isEmpty()) {
            repositories.forEach(only -> logged(() -> task.accept(only)));
            return;
        }
        List<Thread> awaited = new ArrayList<>();
        for (T repository : repositories) {
            Optional<Run> last = Optional.ofNullable(runs.get(key.apply(repository)));
            if (last.filter(run -> run.thread.isAlive()).isEmpty()) {
                Run next = start(() -> task.accept(repository));
                runs.put(key.apply(repository), next);
                if (last.filter(run -> run.slow).isEmpty()) {
                    awaited.add(next.thread);
                }
            }
        }
        await(awaited);
    }

    /** A platform thread: JGit blocks inside {@code synchronized}, which would pin a virtual thread's carrier. */
    private Run start(Runnable task) {
        Run run = new Run();
        Instant end = steady.instant().plus(PATIENCE);
        run.thread = Thread.ofPlatform().daemon().name(name).start(() -> {
            logged(task);
            run.slow = steady.instant().isAfter(end);
        });
        return run;
    }

    private void await(List<Thread> threads) {
        Instant end = steady.instant().plus(PATIENCE);
        try {
            for (Thread thread : threads) {
                while (thread.isAlive() && steady.instant().isBefore(end)) {
                    thread.join(CHECK_EVERY);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void logged(Runnable task) {
        try {
            task.run();
        } catch (Unavailable | Stalled | KubernetesClientException e) {
            LOG.warn("task={} not done: {}", name, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("task={} bug", name, e);
        }
    }
}
