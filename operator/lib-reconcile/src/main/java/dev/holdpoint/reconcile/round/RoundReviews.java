package dev.holdpoint.reconcile.round;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteFinding;
import dev.holdpoint.core.approval.VoteStep;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The forge reviews that are counted in a round. The attestor reads them from the forge. An apply pod has no forge token and counts
 * those that the attestor recorded in the ledger.
 *
 * @param latest each account's latest review
 * @param published when the round's plan was published
 * @param isLive whether they were read from the forge, so that a missing one was deleted or replaced there
 * @param unrejected by account, when it last commented {@code /holdpoint unreject}
 */
public record RoundReviews(
        List<ForgeReview> latest, Instant published, boolean isLive, Map<ForgeAccount, Instant> unrejected) {
    public RoundReviews(List<ForgeReview> latest, Instant published, boolean isLive) {
        this(latest, published, isLive, Map.of());
    }

    public RoundReviews with(Map<ForgeAccount, Instant> comments) {
        return new RoundReviews(latest, published, isLive, comments);
    }

    /** From all reviews of the pull request, as the forge lists them now. */
    public static RoundReviews live(List<ForgeReview> all, InfrastructurePlan plan) {
        return new RoundReviews(ForgeReview.latest(all), published(plan), true);
    }

    /** From the ledger. */
    public static RoundReviews recorded(ChangeContext context, InfrastructurePlan plan) {
        return recorded(context, plan.getSpec().round, published(plan));
    }

    private static RoundReviews recorded(ChangeContext context, int round, Instant published) {
        List<ForgeReview> all = context.history().reviews(context.uid(), round).stream()
                .map(ReviewWitnessed::review)
                .toList();
        return new RoundReviews(ForgeReview.latest(all), published, false);
    }

    /**
     * Those of these reviews that belong to an earlier round: the ones that the ledger has for it, and the ones that were given
     * too late to be recorded before it ended.
     *
     * @param next when the next known round was published; empty if that is the current one
     */
    RoundReviews ofEarlier(ChangeContext context, VoteContext earlier, Optional<Instant> next, VoteContext current) {
        Instant planned = earlier.basis().orElseThrow().planned();
        int round = earlier.template().round();
        if (!isLive) {
            return recorded(context, round, planned);
        }
        List<ForgeReview> given = new ArrayList<>();
        for (ForgeReview review : latest) {
            List<ReviewWitnessed> entries = entriesOf(context, review);
            entries.stream()
                    .filter(seen -> seen.poll().template().round() == round)
                    .forEach(seen -> given.add(seen.review().with(seen.review().commit(), review.dismissed())));
            boolean meanwhile = !review.submitted().isBefore(planned)
                    && next.map(review.submitted()::isBefore).orElse(true);
            if (entries.isEmpty()
                    && review.decision() == Decision.APPROVE
                    && (review.commit().equals(earlier.previewCommit()) || (meanwhile && isTooLate(review, current)))) {
                given.add(review.with(earlier.previewCommit(), review.dismissed()));
            }
        }
        return new RoundReviews(given, planned, true);
    }

    /** The approval must be of a head that is bound to the current round, and so has shown no other effects. */
    private boolean isTooLate(ForgeReview review, VoteContext current) {
        return review.commit().equals(current.previewCommit())
                && review.submitted().isBefore(published);
    }

    /** The ledger's standing entries for a review, in any round of the change. */
    private static List<ReviewWitnessed> entriesOf(ChangeContext context, ForgeReview review) {
        return context.history().polls(context.uid()).stream()
                .flatMap(poll ->
                        context.history().reviews(context.uid(), poll.template().round()).stream())
                .filter(seen -> seen.review().isSameAs(review))
                .toList();
    }

    private static Instant published(InfrastructurePlan plan) {
        return Instant.parse(plan.getMetadata().getCreationTimestamp()).truncatedTo(ChronoUnit.SECONDS);
    }

    ReviewAnswers answers(ChangeContext context, VoteContext poll) {
        ReviewVerifier verifier = new ReviewVerifier(poll, context.settings().roster(), published);
        return context.settings().countsReviews()
                ? new ReviewAnswers(
                        latest.stream().filter(verifier::approvesPlan).toList(), unrejected)
                : ReviewAnswers.NONE;
    }

    /**
     * Each account's latest rejection, if it belongs to the change's round, as one of this preview. Its commit does not matter, and neither
     * does a dismissal, which others can cause. One that an approval follows is included until the ledger has either, because that
     * approval lifts it for one revision at most.
     */
    public static List<ForgeReview> rejections(
            ChangeContext context, List<ForgeReview> submitted, int round, String preview) {
        List<ForgeReview> latest = ForgeReview.latest(submitted);
        return ForgeReview.latest(submitted.stream()
                        .filter(review -> review.decision() == Decision.REJECT)
                        .toList())
                .stream()
                .filter(review -> latest.contains(review) || isUnseen(context, review))
                .filter(review -> new Rejections(context.history().proven())
                        .belongsTo(
                                review, context.uid(), round, context.stack(), RoundScopes.revision(context.change())))
                .map(review -> review.with(preview, false))
                .toList();
    }

    /** Whether the ledger has neither this review nor a later one of its account on its pull request. */
    public static boolean isUnseen(ChangeContext context, ForgeReview review) {
        return context.history().proven().stream()
                .noneMatch(entry -> entry.fact() instanceof ReviewWitnessed seen
                        && seen.review().account().equals(review.account())
                        && seen.review().pullRequest() == review.pullRequest()
                        && !review.isAfter(seen.review()));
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
                .map(result ->
                        result instanceof ReviewVerifier.Result.Counts counts ? inOneRound(context, counts) : result)
                .toList();
    }

    /** One head can serve several rounds, and the forge's clock may be ahead. A review still belongs to its first round only. */
    private static ReviewVerifier.Result inOneRound(ChangeContext context, ReviewVerifier.Result.Counts counts) {
        int first = entriesOf(context, counts.review()).stream()
                .mapToInt(seen -> seen.poll().template().round())
                .min()
                .orElse(Integer.MAX_VALUE);
        return first >= counts.vote().template().round()
                ? counts
                : new ReviewVerifier.Result.Ignored(
                        counts.review(),
                        Optional.of(counts.vote().person()),
                        new VoteFinding(
                                VoteStep.PLACE,
                                "vote-elsewhere",
                                "the review is for round " + first + "; read the plan and review again",
                                VoteFinding.NextActor.APPROVERS));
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
