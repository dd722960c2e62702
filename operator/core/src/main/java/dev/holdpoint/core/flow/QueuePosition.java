package dev.holdpoint.core.flow;

/** Whether a change's order is first in its stack's apply queue and the stack is free. */
public sealed interface QueuePosition {
    /** Free, and this change is in front. */
    record Clear() implements QueuePosition {}

    /** Somebody else holds the lock, or an earlier order is not merged yet, or stands before this one. */
    record Busy(String why) implements QueuePosition {}
}
