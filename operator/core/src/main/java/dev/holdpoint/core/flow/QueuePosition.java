package dev.holdpoint.core.flow;

/** Whether a change's order is first in its stack's apply queue and the stack is free. */
public sealed interface QueuePosition {
    /** Free, and this change is in front. */
    record Clear() implements QueuePosition {}

    /** Somebody else holds the lock, or an earlier order is not merged yet, or stands before this one. */
    record Busy(String why, Cause cause) implements QueuePosition {
        /** What a person could do about it differs. */
        public enum Cause {
            ORDER,
            LOCK,
            PAUSE,
            CAPACITY,
            CALENDAR
        }

        public Busy(String why) {
            this(why, Cause.ORDER);
        }

        FlowDecision<Step> waiting(String prefix) {
            FlowDecision<Step> decision = new FlowDecision<>(
                    new Step.Wait(), prefix + why, cause == Cause.PAUSE ? Actor.PLATFORM : Actor.HOLDPOINT);
            return cause == Cause.LOCK ? decision.with(RunObstacle.LOCK_HELD) : decision;
        }
    }
}
