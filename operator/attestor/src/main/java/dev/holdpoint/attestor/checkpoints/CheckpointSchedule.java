package dev.holdpoint.attestor.checkpoints;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Runs the {@link CheckpointWriter} for each repository once a minute, in the background. */
public final class CheckpointSchedule implements Runnable {

    /** During an upgrade, operators and apply pods of a release that cannot read checkpoints may still run for a while. */
    private static final Duration AFTER_START = Duration.ofMinutes(10);

    private final Lister lister;
    private final Clock steady;
    private final Consumer<ChangeRepository> writer;
    private final Executor executor;
    private final Instant first;
    private final Throttle pace;
    private final RepositoryTasks<ChangeRepository> tasks;
    private final AtomicBoolean working = new AtomicBoolean();

    public CheckpointSchedule(Lister lister, Clock steady, Consumer<ChangeRepository> writer, Executor executor) {
        this.lister = lister;
        this.steady = steady;
        this.writer = writer;
        this.executor = executor;
        this.first = steady.instant().plus(AFTER_START);
        this.pace = new Throttle(steady, Duration.ofMinutes(1));
        this.tasks = new RepositoryTasks<>("checkpoints", it -> it.getMetadata().getName(), steady);
    }

    @Override
    public void run() {
        if (!steady.instant().isBefore(first) && pace.isDue() && working.compareAndSet(false, true)) {
            executor.execute(() -> {
                try {
                    tasks.run(lister.list(ChangeRepository.class), writer);
                } finally {
                    working.set(false);
                }
            });
        }
    }
}
