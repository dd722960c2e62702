package dev.holdpoint.app.roles;

import dev.holdpoint.reconcile.RunningTasks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the readiness and liveness probes of the operator and the attestor. A standby is ready. Thread-safe. */
final class RoleHealth {
    /** A watch is renewed every few minutes, which takes a moment. */
    static final Duration NOT_READY_AFTER = Duration.ofSeconds(10);

    /** Informers reconnect by themselves, and a restart does not repair the API server. */
    static final Duration NOT_ALIVE_AFTER = Duration.ofMinutes(5);

    /** The first fetch of a large repository, or the first proof of a long ledger, takes minutes. */
    static final Duration STUCK_AFTER = Duration.ofMinutes(30);

    private final LongSupplier nanos;
    private Optional<Supplier<List<String>>> disconnected = Optional.empty();
    private List<RunningTasks> loops = List.of();

    /** By informer, when a probe first found it disconnected. */
    private final Map<String, Long> since = new TreeMap<>();

    /** @param nanos as {@link System#nanoTime} */
    RoleHealth(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param informers names the informers that are not watching now */
    synchronized void started(Supplier<List<String>> informers, List<RunningTasks> tasks) {
        this.disconnected = Optional.of(informers);
        this.loops = List.copyOf(tasks);
    }

    /** Why the role cannot work, or an empty text. */
    synchronized String notReady() {
        return disconnected.isEmpty() ? "starting" : problem(NOT_READY_AFTER);
    }

    /** Why the role needs a restart, or an empty text. */
    synchronized String notAlive() {
        return problem(NOT_ALIVE_AFTER);
    }

    private String problem(Duration patience) {
        long now = nanos.getAsLong();
        List<String> broken = disconnected.map(Supplier::get).orElse(List.of());
        since.keySet().retainAll(broken);
        broken.forEach(name -> since.putIfAbsent(name, now));
        Stream<String> informers = since.entrySet().stream()
                .filter(it -> now - it.getValue() >= patience.toNanos())
                .map(it -> "the watch on " + it.getKey() + " has been disconnected for "
                        + Duration.ofNanos(now - it.getValue()).toSeconds() + " s");
        Stream<String> stuck = loops.stream()
                .flatMap(loop -> loop.longerThan(STUCK_AFTER).stream())
                .map(task -> task + " has been running for over " + STUCK_AFTER.toMinutes() + " minutes");
        return Stream.concat(informers, stuck).collect(Collectors.joining("; "));
    }
}
