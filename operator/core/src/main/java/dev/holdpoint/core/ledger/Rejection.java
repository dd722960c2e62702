package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.VoteContext;
import java.util.List;
import java.util.Optional;

/**
 * A rejection that concerns a round.
 *
 * @param poll the round that was rejected
 * @param pullRequest the one that it was given on
 * @param signed false for a forge review
 * @param required the quorum of the rejected stack; one approval more overrules the rejection
 * @param overruledBy empty unless it is overruled for the round's revision
 * @param followed whether it is of another pull request, and concerns the round because that contains its edit
 * @param toRevert the commits of the base branch from which the round has the rejected edit, newest first
 */
public record Rejection(
        String person,
        VoteContext poll,
        Optional<Long> pullRequest,
        boolean signed,
        Effect effect,
        int required,
        List<String> overruledBy,
        boolean followed,
        List<String> toRevert) {
    /** What the rejection means for the round. Each of these prevents auto-approval. */
    public enum Effect {
        /** An overruled rejection still blocks the round in which it was overruled. */
        BLOCKS,
        OVERRULED,
        /** The person is no longer on the roster. */
        LEFT_ROSTER,
        /** It is of a separate change that acted on the same resources. */
        SEPARATE
    }

    Rejection on(boolean otherPullRequest, List<String> commits) {
        return new Rejection(
                person, poll, pullRequest, signed, effect, required, overruledBy, otherPullRequest, commits);
    }

    public boolean blocks() {
        return effect == Effect.BLOCKS;
    }

    /** Whether this person's approval counts towards overruling it. */
    public boolean canBeOverruledBy(Person other) {
        return !other.name().equals(person)
                && other.mayVoteOn(poll.stack())
                && poll.template().tier().compareTo(other.maxTier()) <= 0;
    }
}
