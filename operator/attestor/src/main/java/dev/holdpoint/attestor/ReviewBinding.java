package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.round.RoundReviews;
import java.util.List;

/** Decides which reviews of a pull request are for a change's current plan. */
record ReviewBinding(ChangeContext context, Changes changes, Forge forge, Forge.PullRequest pull) {
    /** Those reviews get the round's preview as their commit, which is what the ledger records. */
    RoundReviews bind(List<ForgeReview> submitted, InfrastructurePlan plan) {
        PlanHeads heads = new PlanHeads(context, changes);
        String preview = context.change().getStatus().plan.head;
        return RoundReviews.live(
                ForgeReview.latest(submitted).stream()
                        .map(review -> isForPlan(review, heads) ? review.with(preview, review.dismissed()) : review)
                        .toList(),
                plan);
    }

    private boolean isForPlan(ForgeReview review, PlanHeads heads) {
        if (review.decision() != Decision.APPROVE) {
            return heads.hasEdits(review.commit()) && !rejectedAnotherRound(review);
        }
        return context.settings().roster().holderOf(review.account()).isPresent()
                && (heads.showedPlan(review.commit(), review.submitted()) || (wasMoved(review) && keepsEdits(heads)));
    }

    /** GitHub moves an approval to a clean merge of the base branch. Only the ledger then knows that it was given in this round. */
    private boolean wasMoved(ForgeReview review) {
        return review.commit().isEmpty()
                && !review.dismissed()
                && context.history().reviews(context.uid(), context.change().getStatus().round).stream()
                        .map(ReviewWitnessed::review)
                        .anyMatch(recorded -> recorded.isSameAs(review)
                                && recorded.submitted().equals(review.submitted()));
    }

    /** A recorded dismissal is final, so a head that cannot be read must not cause one. */
    private boolean keepsEdits(PlanHeads heads) {
        if (!MergeRules.fetchHead(context, forge, pull)) {
            throw new Lagging(
                    "the head of pull request " + pull.number() + " cannot be fetched yet; Holdpoint retries");
        }
        return heads.hasEdits(pull.headCommit());
    }

    /** A head can serve several rounds. Its rejection ends one of them, or no overruling could start another. */
    private boolean rejectedAnotherRound(ForgeReview review) {
        return context.history().proven().stream()
                .anyMatch(entry -> entry.fact() instanceof ReviewWitnessed seen
                        && seen.review().account().equals(review.account())
                        && seen.review().pullRequest() == review.pullRequest()
                        && seen.review().id() == review.id()
                        && seen.poll().stack().equals(context.stack())
                        && !(seen.poll().template().subject().uid().equals(context.uid())
                                && seen.poll().template().round()
                                        == context.change().getStatus().round));
    }
}
