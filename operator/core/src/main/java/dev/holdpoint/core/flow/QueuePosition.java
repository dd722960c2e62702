package dev.holdpoint.core.flow;

/** Whether a change's order is first in its stack's apply queue and the stack is free. */
public sealed interface QueuePosition {
    /** Free, and this change is in front. */
    record Clear() implements QueuePosition {}

    /** Another change has the lock, is not merged yet or has an earlier order, or no apply may start now. */
    record Busy(String why, WaitCause cause) implements QueuePosition {

        FlowDecision<Step> waiting(String prefix) {
            FlowDecision<Step> decision = new Hold(
                            prefix + why, cause.reason() == WaitReason.PAUSE ? Actor.PLATFORM : Actor.HOLDPOINT, cause)
                    .decision(new Step.Wait());
            return cause.reason() == WaitReason.LOCK ? decision.with(RunObstacle.LOCK_HELD) : decision;
        }
    }
}
