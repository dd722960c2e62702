package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The forge reviews that are counted in a round. The attestor reads them from the forge. An apply pod has no forge token and counts
 * those that the attestor recorded in the ledger.
 *
 * @param latest each account's latest review
 * @param published when the round's plan was published
 */
public record RoundReviews(List<ForgeReview> latest, Instant published) {

    /** From all reviews of the pull request, as the forge lists them now. */
    public static RoundReviews live(List<ForgeReview> all, InfrastructurePlan plan) {
        return new RoundReviews(ForgeReview.latest(all), published(plan));
    }

    /** From the ledger. */
    public static RoundReviews recorded(ChangeContext context, InfrastructurePlan plan) {
        return live(
                context.history().reviews(context.uid(), plan.getSpec().round).stream()
                        .map(ReviewWitnessed::review)
                        .toList(),
                plan);
    }

    private static Instant published(InfrastructurePlan plan) {
        return Instant.parse(plan.getMetadata().getCreationTimestamp()).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Verifies each review; there are none unless the signed stack opts in. */
    List<ReviewVerifier.Result> verify(ChangeContext context, VoteContext poll, RoundFacts facts, Instant now) {
        if (!context.settings().countsReviews()) {
            return List.of();
        }
        ReviewVerifier verifier = new ReviewVerifier(poll, context.settings().roster(), published);
        List<ReviewWitnessed> recorded =
                context.history().reviews(context.uid(), poll.template().round());
        return latest.stream()
                .map(review -> verifier.verify(withRecordedText(review, recorded), facts, now))
                .toList();
    }

    /** Typed addresses stay once the ledger has them, so an edit of the text cannot make the attestor and the apply pod disagree. */
    private static ForgeReview withRecordedText(ForgeReview review, List<ReviewWitnessed> recorded) {
        Set<String> typed = new HashSet<>(review.typed());
        recorded.stream()
                .map(ReviewWitnessed::review)
                .filter(earlier -> earlier.digest().equals(review.digest()))
                .forEach(earlier -> typed.addAll(earlier.typed()));
        return review.withTyped(typed);
    }

    /**
     * The ledger entries that are missing. New reviews come before dismissals, so that a person who approves twice is never
     * without an approval in the ledger.
     */
    List<ReviewWitnessed> unrecorded(ChangeContext context, VoteContext poll, List<ReviewVerifier.Result> verified) {
        List<ReviewWitnessed> recorded =
                context.history().reviews(context.uid(), poll.template().round());
        Set<Sha256> known =
                recorded.stream().map(seen -> seen.review().digest()).collect(Collectors.toSet());
        Set<Sha256> valid = latest.stream()
                .filter(review -> !review.dismissed())
                .map(ForgeReview::digest)
                .collect(Collectors.toSet());
        List<ReviewWitnessed> missing = new ArrayList<>();
        for (ReviewVerifier.Result result : verified) {
            if (result instanceof ReviewVerifier.Result.Counts(var review, var vote)
                    && !known.contains(vote.digest())) {
                missing.add(new ReviewWitnessed(poll, vote.person(), review, published));
            }
        }
        recorded.stream()
                .filter(seen -> seen.review().decision() == Decision.APPROVE
                        && !valid.contains(seen.review().digest()))
                .map(ReviewWitnessed::dismissal)
                .forEach(missing::add);
        return missing;
    }
}
