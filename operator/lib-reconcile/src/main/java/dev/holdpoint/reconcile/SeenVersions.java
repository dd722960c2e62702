package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The resource versions of each change that a role has read or written itself. The informer reports every status write, and the role's
 * own need no second look while the change waits for a run. Thread-safe.
 */
public final class SeenVersions {
    /** More than one reconcile reads and writes. */
    private static final int KEPT = 40;

    private final BoundedCache<List<String>> versions = new BoundedCache<>();
    private final BoundedCache<Long> due = new BoundedCache<>();
    private final LongSupplier nanos;

    /** @param nanos as {@link System#nanoTime} */
    public SeenVersions(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Notes the version that a step starts from, or that the API server returned for the step's own write. */
    synchronized void saw(InfrastructureChange change) {
        String uid = change.getMetadata().getUid();
        due.forget(uid);
        versions.put(
                uid,
                Stream.concat(
                                Stream.ofNullable(change.getMetadata().getResourceVersion()),
                                versions.get(uid).orElse(List.of()).stream())
                        .limit(KEPT)
                        .toList());
    }

    /** Notes how long the change waits now. Only a short wait is trusted, so that a lost wake costs seconds. */
    synchronized void waits(InfrastructureChange change, Duration delay) {
        if (delay.equals(RequeueIntervals.RUNNING)) {
            due.put(change.getMetadata().getUid(), nanos.getAsLong() + delay.toNanos());
        }
    }

    /** The rest of the wait, if this version has nothing new. */
    synchronized Optional<Duration> remainingWait(InfrastructureChange change) {
        String uid = change.getMetadata().getUid();
        return due.get(uid)
                .filter(any -> versions.get(uid)
                        .orElse(List.of())
                        .contains(change.getMetadata().getResourceVersion()))
                .map(end -> Duration.ofNanos(end - nanos.getAsLong()))
                .filter(left -> left.compareTo(RequeueIntervals.LAGGING) > 0);
    }
}
