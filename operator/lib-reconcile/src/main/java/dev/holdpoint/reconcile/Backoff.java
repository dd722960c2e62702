package dev.holdpoint.reconcile;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The retry delay of a change after an outage, or while an administrator must act. It doubles with each consecutive
 * failure, up to 30 seconds, so that hundreds of changes do not keep a struggling remote down. It is kept in memory
 * only: a restarted process retries at once.
 */
final class Backoff {
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private final Map<String, Duration> last = new ConcurrentHashMap<>();

    /** After a pass of this change, named with its namespace, that came to nothing. */
    Duration after(String change) {
        return last.merge(change, RequeueIntervals.AGAIN, (before, first) -> longer(before));
    }

    private static Duration longer(Duration before) {
        Duration twice = before.multipliedBy(2);
        return twice.compareTo(LONGEST) > 0 ? LONGEST : twice;
    }

    /** All answered, or the change is gone. */
    void reset(String change) {
        last.remove(change);
    }
}
