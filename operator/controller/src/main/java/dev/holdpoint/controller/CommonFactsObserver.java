package dev.holdpoint.controller;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.Lookups;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.OnBase;
import java.util.Optional;

/** Reads the {@link CommonFacts} that every phase has, and the facts in a status that several phases use. */
record CommonFactsObserver(Successions successions) {

    /** @param context empty while the change is new or queued, or its settings are not in force */
    CommonFacts observe(InfrastructureChange change, Lookups lookups, Optional<ChangeContext> context) {
        Optional<ChangeStatus> status = Optional.ofNullable(change.getStatus());
        FlowPhase phase = phase(change);
        boolean observed = status.map(it -> it.observed).orElse(false);
        boolean predatesGap = context.filter(ChangeContext::predatesGap).isPresent();
        boolean open = !phase.isEnd() && !predatesGap;
        return new CommonFacts(
                phase,
                status.map(it -> it.round).orElse(1),
                ChangeOperation.of(change).requested(ChangeOrigin.of(change)),
                change.getSpec().appliesInPart(),
                draft(change),
                context.map(it -> it.settings().mode()).orElse(observed ? StackMode.OBSERVE : StackMode.ENFORCE),
                Withdrawals.reason(change),
                phase == FlowPhase.NEW ? Optional.empty() : successions.supersededBy(change, lookups),
                ChangeDeadline.of(change, context),
                predatesGap,
                Withdrawals.isMergedByTeam(change)
                        || (open
                                && context.filter(CommonFactsObserver::isMergedInGit)
                                        .isPresent()));
    }

    static FlowPhase phase(InfrastructureChange change) {
        return Phases.stage(change.getStatus() == null ? null : change.getStatus().phase);
    }

    /** Git may show the team's merge before the forge does, and there may be no forge. */
    private static boolean isMergedInGit(ChangeContext context) {
        BranchStatus branch = context.change().getStatus().branch;
        return context.settings().observes()
                && branch != null
                && !context.baseHead().equals(branch.base)
                && OnBase.holds(context, branch.changeCommit);
    }

    /** Whether the status has this round's plan, with the review that the change needs now. */
    static boolean isReported(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status != null
                && status.plan != null
                && status.plan.round.equals(status.round)
                && draft(change) != DraftState.MARKED_READY;
    }

    static DraftState draft(InfrastructureChange change) {
        if (change.getSpec().stillDraft()) {
            return DraftState.DRAFT;
        }
        return change.getStatus() != null && Boolean.TRUE.equals(change.getStatus().draft)
                ? DraftState.MARKED_READY
                : DraftState.NONE;
    }

    static boolean isPullRequestOpen(ChangeContext context) {
        PullRequestStatus pull = context.change().getStatus().pullRequest;
        return context.settings().hasForge() && pull != null && pull.state == PullRequestState.Open;
    }

    static boolean isPullRequestUnread(ChangeContext context) {
        PullRequestStatus pull = context.change().getStatus().pullRequest;
        return context.settings().hasForge() && (pull == null || pull.number == null || pull.problem != null);
    }
}
