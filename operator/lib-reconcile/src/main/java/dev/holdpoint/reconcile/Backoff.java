package dev.holdpoint.reconcile;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How long a change is left alone after something did not answer or an administrator must act: twice as long each time in a
 * row, to half a minute. Hundreds of changes would keep a remote that struggles from getting up. In memory alone: a process
 * that starts asks at once.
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
