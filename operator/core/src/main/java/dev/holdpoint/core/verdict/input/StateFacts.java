package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.RegisteredState;

/** The known facts about a stack's stored state. */
public sealed interface StateFacts {
    /** Nobody said: a check on one machine, without {@code --state}. */
    record Unproven() implements StateFacts {}

    /**
     * None is registered.
     *
     * @param established whether the stack's state ever held a managed thing
     */
    record None(boolean established) implements StateFacts {}

    /** This one is. */
    record At(RegisteredState state, boolean established) implements StateFacts {}
}
