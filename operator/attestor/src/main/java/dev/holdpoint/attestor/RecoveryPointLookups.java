package dev.holdpoint.attestor;

import dev.holdpoint.ports.RecoveryPoints;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.BoundedCache;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Runs lookups in the cloud beside the reconciles, one at a time for each key, and remembers their latest results. */
public final class RecoveryPointLookups {
    private static final int THREADS = 2;

    private final Supplier<RecoveryPoints> connect;
    private final Executor executor;
    private final Clock steady;
    private final BoundedCache<Result> results = new BoundedCache<>();
    private final BoundedCache<Instant> started = new BoundedCache<>();
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private RecoveryPoints cloud;

    /** @param ended by the steady clock */
    private record Result(List<RecoveryResult> resources, Instant ended) {}

    /** @param connect is first called when a plan needs a recovery point, and again if it throws */
    public RecoveryPointLookups(Supplier<RecoveryPoints> connect, Executor executor, Clock steady) {
        this.connect = connect;
        this.executor = executor;
        this.steady = steady;
    }

    /** With threads of its own, which start with the first lookup. */
    public static RecoveryPointLookups inBackground(Supplier<RecoveryPoints> connect, Clock steady) {
        return new RecoveryPointLookups(
                connect,
                Executors.newFixedThreadPool(
                        THREADS,
                        Thread.ofPlatform().daemon().name("recovery-points-", 1).factory()),
                steady);
    }

    /** For a process without a cloud: every plan that needs a recovery point waits. */
    public static RecoveryPointLookups none(Clock steady) {
        return new RecoveryPointLookups(
                () -> {
                    throw new Stalled("this attestor has no access to a cloud");
                },
                Runnable::run,
                steady);
    }

    synchronized RecoveryPoints cloud() {
        if (cloud == null) {
            cloud = connect.get();
        }
        return cloud;
    }

    /** Starts a lookup, unless one is running or ended less than {@code interval} ago. */
    void refresh(String key, Duration interval, Supplier<List<RecoveryResult>> lookup, Runnable done) {
        if (within(key, interval).isPresent() || !running.add(key)) {
            return;
        }
        executor.execute(() -> {
            try {
                results.put(key, new Result(lookup.get(), steady.instant()));
            } finally {
                running.remove(key);
            }
            done.run();
        });
    }

    Optional<List<RecoveryResult>> latest(String key) {
        return results.get(key).map(Result::resources);
    }

    /** The latest result, if it is younger than this. */
    Optional<List<RecoveryResult>> within(String key, Duration age) {
        return results.get(key).filter(it -> isWithin(it.ended(), age)).map(Result::resources);
    }

    void noteStarted(String backup) {
        started.put(backup, steady.instant());
    }

    /** Whether this process started a backup of this name so recently that the cloud may not list it yet. */
    boolean wasStarted(String backup, Duration age) {
        return started.get(backup).filter(at -> isWithin(at, age)).isPresent();
    }

    private boolean isWithin(Instant moment, Duration age) {
        return steady.instant().isBefore(moment.plus(age));
    }
}
