package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.round.EarlierRevisions;
import dev.holdpoint.reconcile.round.RoundReviews;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which reviews of a pull request are for a change's current plan. */
record ReviewBinding(ChangeContext context, Changes changes, Forge forge, Forge.PullRequest pull) {
    /** Those reviews get the round's preview as their commit, which is what the ledger records. */
    RoundReviews bind(List<ForgeReview> submitted, InfrastructurePlan plan) {
        PlanHeads heads = new PlanHeads(context, changes);
        String preview = context.change().getStatus().plan.head;
        List<ForgeReview> rejections = RoundReviews.rejections(context, submitted, plan.getSpec().round, preview);
        return RoundReviews.live(
                        ForgeReview.latest(submitted).stream()
                                .map(review -> rejections.stream()
                                        .filter(it -> it.account().equals(review.account()))
                                        .findFirst()
                                        .orElseGet(() -> approvesPlan(review, heads)
                                                ? review.with(preview, review.dismissed())
                                                : review))
                                .toList(),
                        plan)
                .with(wasRejected(submitted) ? unrejected() : Map.of());
    }

    /** The forge need not list a rejection that blocks: its review may be deleted, or belong to another pull request. */
    private boolean wasRejected(List<ForgeReview> submitted) {
        return submitted.stream().anyMatch(review -> review.decision() == Decision.REJECT)
                || context.change().getStatus().rejections != null
                || new Rejections(context.history().proven()).any(EarlierRevisions.own(context.change()));
    }

    private Map<ForgeAccount, Instant> unrejected() {
        Map<ForgeAccount, Instant> last = new HashMap<>();
        for (Forge.UserComment comment : forge.comments(pull.number())) {
            if (CommentCommand.of(comment).map(CommentCommand::request).orElse(null)
                    instanceof CommentCommand.Unreject(var written)) {
                last.put(new ForgeAccount(forge.address(), comment.author()), written);
            }
        }
        return last;
    }

    private boolean approvesPlan(ForgeReview review, PlanHeads heads) {
        if (review.decision() != Decision.APPROVE
                || context.settings().roster().holderOf(review.account()).isEmpty()) {
            return false;
        }
        fetch(review.commit());
        return heads.showedPlan(review.commit(), review.submitted()) || (wasMoved(review) && keepsEdits(heads));
    }

    /** The commit may have been pushed since this reconcile fetched, and the reviews are read again only after another update. */
    private void fetch(String commit) {
        Repository repository = context.repository();
        if (commit.matches("[0-9a-f]{40}")
                && !repository.contains(commit, commit)
                && repository.holding(context.refs(), forge.headRef(pull.number()), commit)
                        instanceof UntrustedRef.Missing
                && commit.equals(pull.headCommit())) {
            throw headLags();
        }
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
            throw headLags();
        }
        return heads.hasEdits(pull.headCommit());
    }

    private Lagging headLags() {
        return new Lagging("the head of pull request " + pull.number() + " cannot be fetched yet; Holdpoint retries");
    }
}
