package dev.holdpoint.reconcile;

import java.time.Duration;
import java.time.Instant;

/**
 * The delays until a change's next reconcile. Events trigger a reconcile at once; these delays cover what produces no
 * event.
 */
public final class RequeueIntervals {
    /** After a step: the same reconcile reads the change again and takes the next one. */
    public static final Duration AT_ONCE = Duration.ofMillis(1);

    /** While a run starts or works. Its Job and its pod wake the change, so this only notices deadlines and a missed event. */
    public static final Duration RUNNING = Duration.ofSeconds(5);

    /** After a service answered without a recent write. It grows with each attempt. */
    public static final Duration LAGGING = Duration.ofMillis(250);

    /** While others have the room or another order is in front, or settings are to be signed. */
    public static final Duration QUEUED = Duration.ofSeconds(3);

    /** While another order of the stack is at work: its state wakes whoever waits. */
    public static final Duration BEHIND = Duration.ofMinutes(1);

    /** While the other stacks of a pull request are applied. Its turn and the merge wake the change. */
    public static final Duration IN_GROUP = Duration.ofSeconds(30);

    /** While people think, or the ledger is to be written; whoever writes wakes it before. */
    public static final Duration IDLE = Duration.ofMinutes(10);

    /** After an end that is recorded and cleaned up. Nothing that moves elsewhere concerns it any more: see {@link EndedChanges}. */
    public static final Duration OVER = Duration.ofHours(12);

    /** After something did not answer. */
    public static final Duration AGAIN = Duration.ofSeconds(3);

    private RequeueIntervals() {}

    /** At a moment that is known, or when one looks anyway: a policy may open earlier. */
    public static Duration until(Instant moment, Instant now) {
        Duration left = Duration.between(now, moment);
        return left.compareTo(IDLE) > 0 ? IDLE : left.compareTo(LAGGING) < 0 ? AGAIN : left;
    }
}
