package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import java.util.List;

/**
 * The changes that comments and pushes have created on the pull request of an agent's change after its apply failed or was partial.
 *
 * @param changes oldest first, without those of an earlier revision
 */
record Retries(List<InfrastructureChange> changes) {
    static final Retries NONE = new Retries(List.of());

    /** @param all the changes that were created from the pull request */
    static Retries among(List<InfrastructureChange> all) {
        return new Retries(all.stream()
                .filter(change -> isRetry(change) || (Withdrawals.isRevised(change) && isShown(change)))
                .toList());
    }

    /** False for a member of a split change, and once a revision has ended the retry. */
    static boolean isRetry(InfrastructureChange change) {
        return ParentChanges.of(change).isEmpty() && !Withdrawals.isRevised(change);
    }

    /** Whether the change may still write the pull request's comment and status. */
    private static boolean isShown(InfrastructureChange change) {
        return !Phases.stage(ChangeGroup.phase(change)).isEnd()
                || change.getStatus().pullRequest.state == PullRequestState.Open;
    }

    /** Whether it is too late for a revision, because the edits are being applied, or will be merged. */
    boolean areApplied() {
        return changes.stream()
                .anyMatch(change -> ChangeGroup.phase(change) == Phase.Applying || PlanScopes.isAppliedInFull(change));
    }

    /** The retries that {@link #end} has not reached yet. */
    List<InfrastructureChange> standing() {
        return changes.stream().filter(Retries::isRetry).toList();
    }

    /** Also marks those that have ended, so that none passes for a retry of the revision. */
    void end(PullRequestStatusWriter writer) {
        for (InfrastructureChange change : standing()) {
            if (change.getStatus() == null || change.getStatus().phase == null) {
                throw new Lagging("the retry has no status yet");
            }
            writer.write(change, status -> status.withdrawal = WithdrawalReason.Cause.REVISED.text());
        }
    }
}
