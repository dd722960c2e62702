package dev.holdpoint.reconcile;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The retry delay of a change after an outage, or while an administrator must act. It doubles with each consecutive
 * failure, up to 30 seconds, so that hundreds of changes do not keep a struggling remote down. It is kept in memory
 * only: a restarted process retries at once.
 */
final class Backoff {
    private static final Duration LONGEST = Duration.ofSeconds(30);

    /** Their delays add up to seven seconds. */
    private static final int LAGGING_ATTEMPTS = 7;

    private final Map<String, Integer> lagging = new ConcurrentHashMap<>();
    private final Map<String, Duration> last = new ConcurrentHashMap<>();

    /** After a pass of this change, named with its namespace, that came to nothing. */
    Duration after(String change) {
        return last.merge(change, RequeueIntervals.AGAIN, (before, first) -> longer(before));
    }

    /** The delay after a service has lagged. Empty once it has lagged for so long that it counts as an outage. */
    Optional<Duration> afterLag(String change) {
        int attempt = lagging.merge(change, 1, Integer::sum);
        return attempt > LAGGING_ATTEMPTS
                ? Optional.empty()
                : Optional.of(RequeueIntervals.LAGGING.multipliedBy(attempt));
    }

    private static Duration longer(Duration before) {
        Duration twice = before.multipliedBy(2);
        return twice.compareTo(LONGEST) > 0 ? LONGEST : twice;
    }

    /** All answered, or the change is gone. */
    void reset(String change) {
        last.remove(change);
        lagging.remove(change);
    }

    /** Whether the change's last attempt failed. */
    boolean has(String change) {
        return last.containsKey(change) || lagging.containsKey(change);
    }
}
