package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.TagOrder;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/**
 * One signed tag or forge review in the ledger.
 *
 * @param index rises with the entry's number
 * @param tag present for a signed tag
 * @param review present for a forge review
 */
record RecordedDecision(
        int index,
        VoteContext poll,
        String person,
        Decision decision,
        Sha256 digest,
        Optional<TagOrder> tag,
        Optional<ForgeReview> review) {
    static Optional<RecordedDecision> of(int index, Fact fact) {
        if (fact instanceof VoteRecorded vote) {
            return Optional.of(new RecordedDecision(
                    index,
                    vote.poll(),
                    vote.person(),
                    vote.decision(),
                    vote.digest(),
                    Optional.of(TagOrder.of(vote.tag())),
                    Optional.empty()));
        }
        return fact instanceof ReviewWitnessed seen
                ? Optional.of(new RecordedDecision(
                        index,
                        seen.poll(),
                        seen.person(),
                        seen.review().decision(),
                        seen.review().digest(),
                        Optional.empty(),
                        Optional.of(seen.review())))
                : Optional.empty();
    }

    String uid() {
        return poll.template().subject().uid();
    }

    int round() {
        return poll.template().round();
    }

    boolean isIn(String uid, int round) {
        return uid().equals(uid) && round() == round;
    }

    /** Whether the entry only takes an earlier review back. */
    boolean isDismissal() {
        return review.filter(ForgeReview::dismissed).isPresent();
    }

    boolean approves() {
        return decision == Decision.APPROVE && !isDismissal();
    }

    /** Whether this is another, later decision of the same person. A review never replaces a signed tag. */
    boolean replaces(RecordedDecision other) {
        return person.equals(other.person)
                && decision != other.decision
                && decision != Decision.REJECT
                && !isDismissal()
                && (tag.isPresent() || other.tag.isEmpty())
                && isAfter(other);
    }

    /** Compares two decisions of one person. */
    boolean isAfter(RecordedDecision other) {
        if (tag.isPresent() && other.tag.isPresent()) {
            // One of the person's clocks may be ahead, so the time alone proves nothing.
            int byTime = tag.get().signed().compareTo(other.tag.get().signed());
            int byPlace = uid().equals(other.uid())
                    ? Comparator.comparingInt(RecordedDecision::round)
                            .thenComparingInt(it -> it.tag.orElseThrow().number())
                            .compare(this, other)
                    : Integer.compare(index, other.index);
            return byTime >= 0 && byPlace >= 0 && (byTime > 0 || byPlace > 0);
        }
        return index > other.index && other.review.map(this::isAfter).orElse(true);
    }

    /** Deleting a review on the forge makes the one before it the latest again. */
    private boolean isAfter(ForgeReview other) {
        return review.map(own -> own.isAfter(other))
                .orElseGet(() ->
                        !tag.orElseThrow().signed().isBefore(other.submitted().truncatedTo(ChronoUnit.SECONDS)));
    }

    /**
     * Whether another person decided this after a rejection was recorded, and so could have seen it.
     *
     * @param recorded the time of the rejection's entry, because its signer's clock may be ahead
     */
    boolean follows(RecordedDecision rejection, Instant recorded) {
        boolean earlierReview = review.isPresent()
                && rejection.review.filter(it -> !isAfter(it)).isPresent();
        return index > rejection.index
                && !earlierReview
                && !(time().isBefore(rejection.time()) && time().isBefore(recorded));
    }

    private Instant time() {
        return tag.map(TagOrder::signed)
                .orElseGet(() -> review.orElseThrow().submitted().truncatedTo(ChronoUnit.SECONDS));
    }

    /** Whether both entries are of one tag or one review, which can cover several stacks. */
    boolean isSameAs(RecordedDecision other) {
        return review.map(own -> other.review.filter(own::isSameAs).isPresent())
                .orElseGet(() -> digest.equals(other.digest));
    }

    /** An entry of an earlier release knows only its change, whose branch can be pushed again. */
    boolean isOfRevision(VoteContext round) {
        return poll.scope()
                .flatMap(own -> round.scope().map(it -> it.revision().equals(own.revision())))
                .orElseGet(() -> poll.template().equals(round.template())
                        || (uid().equals(round.template().subject().uid())
                                && poll.basis()
                                        .filter(own -> round.basis()
                                                .filter(it -> it.sourceCommit().equals(own.sourceCommit()))
                                                .isPresent())
                                        .isPresent()));
    }

    /** The approvals that its round needed; 0 if the entry is too old to say. */
    int required() {
        return poll.scope()
                .map(RoundScope::required)
                .or(() -> poll.content().map(RoundContent::required))
                .orElse(0);
    }
}
