package dev.holdpoint.reconcile;

import java.time.Duration;
import java.time.Instant;

/**
 * The delays until a change's next reconcile. Events trigger a reconcile at once; these delays cover what produces no
 * event.
 */
public final class RequeueIntervals {
    /** After a step: the next pass sees what it did. */
    public static final Duration AT_ONCE = Duration.ofMillis(1);

    /** While a pod is awaited whose coming nobody announces. */
    public static final Duration STARTING = Duration.ofMillis(500);

    /** While a run works: its Job may fail without anybody saying so. Looking costs what the run could use. */
    public static final Duration RUNNING = Duration.ofSeconds(2);

    /** While others have the room or another order is in front, or settings are to be signed. */
    public static final Duration QUEUED = Duration.ofSeconds(3);

    /** While another order of the stack is at work: its state wakes whoever waits. */
    public static final Duration BEHIND = Duration.ofMinutes(1);

    /** While people think, or the ledger is to be written; whoever writes wakes it before. */
    public static final Duration IDLE = Duration.ofMinutes(10);

    /** After an end that is recorded and cleaned up. Nothing that moves elsewhere concerns it any more: see {@link EndedChanges}. */
    public static final Duration OVER = Duration.ofHours(12);

    /** After something did not answer. */
    public static final Duration AGAIN = Duration.ofSeconds(3);

    /** Within this time a pod finds its node when there is room. */
    private static final Duration PLACED = Duration.ofSeconds(5);

    private RequeueIntervals() {}

    /** While a pod that was ordered at a moment has no node: the render pod starts when it has one. */
    public static Duration queued(Instant since, Instant now) {
        return now.isBefore(since.plus(PLACED)) ? STARTING : QUEUED;
    }

    /** At a moment that is known, or when one looks anyway: a policy may open earlier. */
    public static Duration until(Instant moment, Instant now) {
        Duration left = Duration.between(now, moment);
        return left.compareTo(IDLE) > 0 ? IDLE : left.compareTo(AGAIN) < 0 ? AGAIN : left;
    }
}
