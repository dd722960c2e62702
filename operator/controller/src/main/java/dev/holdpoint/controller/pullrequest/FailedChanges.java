package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** After a failed or partial apply, an agent's pull request stays open so that a comment can plan its edits again. */
final class FailedChanges {
    private static final Pattern DESCRIPTION = Pattern.compile("<!-- holdpoint:change +([-0-9a-f]{36}) -->");

    private FailedChanges() {}

    /** The pull request of a failed change stays open, and continues as an ordinary one. Its description names the last revision. */
    static Optional<InfrastructureChange> of(Forge.PullRequest pull, Changes changes) {
        Optional<InfrastructureChange> first =
                RefNames.changeOfBranch(pull.head()).flatMap(id -> changes.find(id.namespace(), id.name()));
        LazyFact<Optional<InfrastructureChange>> described =
                new LazyFact<>(() -> Optional.of(DESCRIPTION.matcher(pull.body()))
                        .filter(Matcher::lookingAt)
                        .flatMap(marker -> changes.byUid(marker.group(1))));
        // A revision writes the description, and pushes its edits, before the first change has let go.
        return first.filter(change -> Revisions.number(change).equals(Optional.of(pull.number()))
                        && ChangeGroup.phase(change) != Phase.Superseded
                        && change.getStatus().pullRequest.state != PullRequestState.Detached)
                .filter(change -> !canContinue(change)
                        || described
                                .get()
                                .filter(it -> change.getMetadata().getName().equals(it.getSpec().supersedes))
                                .isEmpty())
                .or(described::get)
                .filter(change -> change.getStatus() != null && canContinue(change))
                .filter(change -> change.getStatus().pullRequest != null
                        && Objects.equals(change.getStatus().pullRequest.number, pull.number()));
    }

    /** Whether the change's own pull request can continue as an ordinary one, where the stack plans those. */
    static boolean canContinue(InfrastructureChange change) {
        ApprovalStatus approval = change.getStatus().approval;
        // The ledger names the authors of a pushed branch only with a vote. Without one they could approve the retry.
        boolean authorsKnown = approval != null && !approval.approvers.isEmpty();
        return (change.getStatus().phase == Phase.Failed || PlanScopes.isAppliedInPart(change))
                && switch (ChangeOrigin.of(change)) {
                    case ChangeOrigin.Files inline -> true;
                    case ChangeOrigin.Branch(var git) -> authorsKnown;
                    case ChangeOrigin.PullRequest pull -> false;
                    case ChangeOrigin.Unapplied unapplied -> false;
                    case ChangeOrigin.Base(var reapply) ->
                        !ChangeOperation.of(change).storesState() && !reapply;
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
