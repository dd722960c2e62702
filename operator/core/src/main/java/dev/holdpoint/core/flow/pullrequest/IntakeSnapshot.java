package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.LazyFact;
import java.util.List;
import java.util.Optional;

/**
 * The facts about a pull request that may need changes.
 *
 * @param draft whether it is a draft; for a split change, whether that change is
 * @param latest its newest changes; empty if it has none
 */
public record IntakeSnapshot(
        PullState state,
        Origin origin,
        boolean draft,
        LazyFact<Edits> edits,
        LazyFact<Optional<Latest>> latest,
        LazyFact<Optional<PlanCommand>> command) {
    /** Who opened the pull request. */
    public sealed interface Origin {
        /** A person, an agent or a bot. */
        record Author() implements Origin {}

        /** Holdpoint, for a change that shows itself there. */
        record Change() implements Origin {}

        /** Holdpoint, for settings that a command has drafted. */
        record SettingsDraft() implements Origin {}

        /** Holdpoint, for a change whose apply failed or was partial. */
        record Retry() implements Origin {}

        /**
         * Holdpoint, for a change that is split into one change per stack.
         *
         * @param wanted false if that change is withdrawn; read after the commands are answered
         */
        record Split(LazyFact<Boolean> wanted) implements Origin {}

        /**
         * An account whose pull requests are not planned.
         *
         * @param ownAccount true for the operator's account, false if no stack plans pull requests
         */
        record Unplanned(boolean ownAccount, LazyFact<Unapplied> unapplied) implements Origin {}
    }

    /** The stacks that a merge would leave with unapplied edits. */
    public enum Unapplied {
        NONE,
        /** One of them observes, or once did, so an earlier status may be green. */
        OBSERVED,
        /** Only enforced stacks, or it cannot be told. */
        ENFORCED
    }

    /** What the pull request edits. */
    public sealed interface Edits {
        /** The edits cannot be listed. */
        record Unreadable(String why) implements Edits {}

        /**
         * Stacks that plan pull requests.
         *
         * @param grouped whether they are planned together
         * @param current whether the newest changes are for these stacks and name all authors
         * @param overLimit the limit of a change that the pull request exceeds
         * @param forbidden a stack on which this commit may not run before an approver allows it
         */
        record Stacks(
                int count,
                boolean grouped,
                LazyFact<Boolean> current,
                LazyFact<Optional<String>> overLimit,
                LazyFact<Optional<String>> forbidden)
                implements Edits {}

        /** Edits that were applied and merged are taken back, which Git would ignore because the branch lacks their merge. */
        record TakenBack() implements Edits {}

        /** A stack that does not plan pull requests. */
        record OtherStack(String name) implements Edits {}

        /**
         * Files of the settings folder.
         *
         * @param signed whether no signature is missing
         * @param fork whether the branch is in another repository
         * @param observing whether all stacks only observe, also after this edit
         * @param outdated whether the base branch must first be merged into it
         * @param lacksReviews whether the base branch requires further reviews
         * @param lacksChecks whether a required check has not passed
         */
        record Settings(
                Effect effect,
                boolean signed,
                boolean fork,
                boolean observing,
                LazyFact<Boolean> outdated,
                LazyFact<Boolean> lacksReviews,
                LazyFact<Boolean> lacksChecks)
                implements Edits {
            /** The effect of a merge on the settings in force. */
            public enum Effect {
                INVALID,
                NONE,
                /** None: it adds the versions in force that the folder lacks. */
                CATCH_UP,
                AT_ONCE,
                AFTER_A_DAY
            }
        }

        /** The root module of a stack is renamed or deleted. */
        record RemovedRoot() implements Edits {}

        /** A new root module that needs a stack. */
        record NewRoot() implements Edits {}

        /** No stack. A change's commit in the history would count as merged, and review files must not be merged. */
        record NoStack(boolean changeCommit, boolean reviewFiles) implements Edits {}
    }

    /**
     * The newest changes of a pull request, one for each stack.
     *
     * @param sameCommit whether they are for the pull request's current commit
     * @param applying whether an apply has started whose change still updates the pull request
     * @param abandoned whether all have ended without a full apply, and no longer update the pull request
     */
    public record Latest(
            boolean grouped,
            boolean sameCommit,
            boolean applying,
            boolean abandoned,
            List<WithdrawalReason> withdrawals,
            Drafts drafts) {}

    /** The drafts among the newest changes. */
    public enum Drafts {
        NONE,
        OPEN,
        /** At least one has expired or was withdrawn. */
        ENDED
    }
}
