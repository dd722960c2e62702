package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.round.RoundReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Finds out whether a round's plan and its approvals are still current. */
record StalePlanCheck(RoundReader rounds) {
    Basis of(
            ChangeContext context,
            FlowPhase stage,
            ChangeBranch.Found branch,
            Optional<InfrastructurePlan> plan,
            Instant now) {
        boolean planned = stage == FlowPhase.AWAITING_APPROVAL
                || stage == FlowPhase.APPROVED
                || stage == FlowPhase.REJECTED
                || stage == FlowPhase.DRAFTED;
        PlanStatus shown = context.change().getStatus().plan;
        if (plan.isEmpty() && stage == FlowPhase.REFUSED && CommonFactsObserver.isReported(context.change())) {
            // Retention freed the plan. A lifted guard or a new state must still start a new round.
            return new StateView(context.state()).basis(shown, context.settings());
        }
        if (plan.isEmpty()) {
            return planned ? Basis.changed("the plan of this round is gone") : Basis.STANDS;
        }
        if (stage == FlowPhase.DRAFTED && isHalfOver(shown, now)) {
            return Basis.changed("the draft's plan would leave reviewers less than half of their time");
        }
        if (planned
                && ChangeDeadline.renewsRounds(context)
                && !now.isBefore(Instant.parse(context.change().getStatus().plan.expires))) {
            return Basis.changed("the round expired, and its approvals with it");
        }
        if (stage == FlowPhase.APPROVED && keptRoundHasExpired(context, now)) {
            return Basis.changed("an approval that was kept from an earlier round has expired");
        }
        if (stage == FlowPhase.APPROVED && hasEnded(context, now)) {
            return Basis.changed("the auto-approval rule that covered this plan has expired");
        }
        Basis basis = new StateView(context.state()).basis(plan.get(), context.settings());
        if (basis.stale().isEmpty() && branch.standing().isPresent()) {
            Basis inputs = RoundReader.inputsBasis(context, branch.standing().get(), plan.get());
            if (inputs.stale().isPresent()) {
                return inputs;
            }
            // The run of an observing stack read its states itself, and nothing here knows whether they have changed.
            return context.settings().observes() ? basis : rounds.upstreams(context, plan.get());
        }
        return basis;
    }

    private static boolean isHalfOver(PlanStatus plan, Instant now) {
        return now.plus(Duration.between(Instant.parse(plan.publishedAt), now)).isAfter(Instant.parse(plan.expires));
    }

    /** An order may wait in the queue until its auto-approval rule expires; the apply pod could then only refuse it. */
    private static boolean hasEnded(ChangeContext context, Instant now) {
        return order(context)
                .flatMap(approved -> approved.ballot().cover())
                .filter(cover -> !now.isBefore(cover.until()))
                .isPresent();
    }

    private static boolean keptRoundHasExpired(ChangeContext context, Instant now) {
        return order(context).stream()
                .flatMap(approved -> approved.ballot().kept().stream())
                .anyMatch(kept -> context.history().polls(context.uid()).stream()
                        .map(VoteContext::template)
                        .anyMatch(template -> template.round() == kept.round() && !now.isBefore(template.expires())));
    }

    private static Optional<PlanApproved> order(ChangeContext context) {
        return Optional.ofNullable(context.change().getStatus().approval)
                .map(approval -> approval.order)
                .flatMap(order -> context.history().approval(new PlanApproved.Place(context.stack(), order)));
    }
}
