package dev.holdpoint.core.flow.pullrequest;

import java.util.stream.Stream;

/** Why a change is withdrawn. The status stores only the text, so the text of a {@link Cause} must never change. */
public sealed interface WithdrawalReason {
    String text();

    /** Reads {@code status.pullRequest.withdrawal}. */
    static WithdrawalReason read(String stored) {
        return Stream.<WithdrawalReason>of(Cause.values())
                .filter(cause -> cause.text().equals(stored))
                .findFirst()
                .orElseGet(() -> new Stated(stored));
    }

    /** Whether the same commit is planned again if it comes back. */
    default boolean isInterruption() {
        return this == Cause.CLOSED || this == Cause.RETARGETED || this == Cause.NEW_COMMIT || this == Cause.NO_EDITS;
    }

    /** A reason that later decisions depend on. */
    enum Cause implements WithdrawalReason {
        CLOSED("the pull request was closed"),
        RETARGETED("the pull request has another base branch now"),
        NEW_COMMIT("a new commit was pushed"),
        NO_EDITS("the pull request no longer edits this stack"),
        PLANNED_AGAIN("the pull request is planned again"),
        PARENT_ENDED("the change that it was split from has ended"),
        REVISED("a revision of the agent's change takes its place"),
        MERGED_BY_TEAM("the team merged the pull request");

        private final String text;

        Cause(String text) {
            this.text = text;
        }

        @Override
        public String text() {
            return text;
        }
    }

    /** A reason that is only shown, such as a person's own words. */
    record Stated(String text) implements WithdrawalReason {}
}
