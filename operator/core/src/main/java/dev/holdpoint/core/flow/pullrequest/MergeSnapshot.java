package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.LazyFact;
import java.time.Duration;
import java.util.Optional;

/**
 * The facts about an applied change whose edits are not on the base branch yet.
 *
 * @param waited the time since the apply
 * @param unchanged whether the change has a pull request of its own and edits no file
 */
public record MergeSnapshot(
        Method method,
        Duration waited,
        boolean unchanged,
        LazyFact<PullState> state,
        LazyFact<Content> content,
        Rules rules,
        LazyFact<Extra> extra,
        Commands commands) {
    /**
     * The Git commands that a person runs where the operator may not push.
     *
     * @param merge merges the edits into the base branch
     * @param update merges the base branch into a pull request's branch
     */
    public record Commands(String merge, String update) {}

    /** The extra pull request, which has the applied edits alone. */
    public sealed interface Extra {
        /** Why there is none to merge. */
        enum Missing implements Extra {
            NO_BRANCH,
            /** Somebody pushed to its branch, or more stacks were applied since. */
            OTHER_EDITS,
            NOT_OPEN
        }

        /** Its head has exactly the applied edits. */
        record Open(String url, Rules rules) implements Extra {}
    }

    /** How the signed repository wants applied edits merged. */
    public enum Method {
        PUSH,
        /** By the forge, if the pull request has no other edits. */
        PULL_REQUEST,
        /** By the forge or a person, with the pull request's other edits. */
        WHOLE_PULL_REQUEST
    }

    /** What a merge of the pull request's head would add to the base branch. */
    public sealed interface Content {
        /** Exactly the applied edits. */
        record Applied() implements Content {}

        /**
         * The applied edits, and others that leave no enforced stack with unapplied edits.
         *
         * @param planned false if the head has commits that came after the plan
         * @param forPerson why only a person may merge them, as a clause
         */
        record Mixed(boolean planned, Optional<String> forPerson) implements Content {}

        /** Edits of a stack that are not applied, or not all of the applied ones. */
        record Unapplied() implements Content {}
    }

    /**
     * The rules of the base branch.
     *
     * @param behind whether the head lacks commits of the base branch, on a forge that may hide a rule against that
     * @param outdated whether it lacks such commits, and a rule is known to forbid that
     * @param reviewed whether a review is required, and the head has it from people who did not push edits
     * @param stillRefused whether the forge has refused this head, and a rule is known to be unmet
     * @param unmet the unmet rules, and who must act on them
     */
    public record Rules(
            LazyFact<Boolean> behind,
            LazyFact<Boolean> outdated,
            LazyFact<Boolean> reviewed,
            LazyFact<Boolean> stillRefused,
            LazyFact<Optional<Hold>> unmet) {}
}
