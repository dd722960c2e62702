package dev.holdpoint.core.flow;

/** The vote count of a round, as the state machine needs it. */
public sealed interface BallotView {
    /** Not enough yet. */
    record Pending(int counted, int required) implements BallotView {}

    /**
     * Somebody with a say rejected.
     *
     * @param overruledBy at least one person more than the quorum, none of them a rejecter; empty unless there are so many
     */
    record Denied(String by, String overruledBy) implements BallotView {}

    /** Enough people approved this very plan. */
    record Granted(int counted) implements BallotView {}

    /**
     * Nobody has to: people said so beforehand.
     *
     * @param by the standing rule, for people
     */
    record Covered(String by) implements BallotView {}
}
