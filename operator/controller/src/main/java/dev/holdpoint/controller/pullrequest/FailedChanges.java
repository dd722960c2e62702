package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.ChangeOperation;
import dev.holdpoint.ports.ChangeOrigin;
import dev.holdpoint.ports.PlanScopes;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import java.util.Optional;

/** After a failed or partial apply, an agent's pull request stays open so that a comment can plan its edits again. */
final class FailedChanges {
    private FailedChanges() {}

    /** Whether the change's own pull request can continue as an ordinary one, where the stack plans those. */
    static boolean canContinue(InfrastructureChange change) {
        ApprovalStatus approval = change.getStatus().approval;
        // The ledger names the authors of a pushed branch only with a vote. Without one they could approve the retry.
        boolean authorsKnown = approval != null && !approval.approvers.isEmpty();
        return (change.getStatus().phase == Phase.Failed || PlanScopes.isAppliedInPart(change))
                && switch (ChangeOrigin.of(change)) {
                    case ChangeOrigin.Files(var files) -> true;
                    case ChangeOrigin.Branch(var git) -> authorsKnown;
                    case ChangeOrigin.PullRequest(var pull) -> false;
                    case ChangeOrigin.Unapplied() -> false;
                    case ChangeOrigin.Base() ->
                        !ChangeOperation.of(change).storesState() && change.getSpec().source.reapply == null;
                };
    }

    /** The retry keeps the failed change's words, and its declarations unless the command has its own. */
    static void carryOver(InfrastructureChange change, ChangeSpec retry, Optional<CommentCommand.Plan> command) {
        ChangeSpec failed = change.getSpec();
        retry.title = failed.title;
        retry.reasoning = failed.reasoning;
        if (command.filter(it -> it.decommission() || !it.expected().isEmpty()).isEmpty()) {
            retry.intent = failed.intent;
        }
        if (retry.replace == null && retry.refresh == null && !PlanScopes.isAppliedInPart(change)) {
            retry.replace = failed.replace;
        }
    }
}
