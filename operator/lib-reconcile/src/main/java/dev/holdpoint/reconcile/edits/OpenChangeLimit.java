package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.ports.CreationOrder;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Limits each requester's open changes, so that one cannot take the plan storage and the forge's requests from the others. */
public final class OpenChangeLimit {
    public static final String RULE = "change-limit";

    private static final int USUAL = 50;

    private OpenChangeLimit() {}

    /** Why the change may not be planned yet; empty if its requester has room for it. */
    public static Optional<Objection> objection(ChangeContext context, ChangeLookup changes) {
        InfrastructureChange change = context.change();
        String requester = change.getSpec().requester;
        if (DraftChecks.isAdmitted(change)
                || ParentChanges.of(change).isPresent()
                || ChangeGroup.isFollowUp(change)
                || ChangeOperation.of(change).storesState()
                || requester.equals(Requester.OPERATOR)) {
            return Optional.empty();
        }
        int most = context.settings().policySpecs().stream()
                .map(policy -> policy.maxOpenChanges)
                .filter(Objects::nonNull)
                .min(Integer::compare)
                .orElse(USUAL);
        return hasRoom(change, changes, most)
                ? Optional.empty()
                : Optional.of(new Objection(
                        RULE,
                        "",
                        requester + " has reached the limit of open changes, which is " + most + ".",
                        "Withdraw changes that are no longer needed, refused ones too; `holdpoint list` shows them. This one is then planned within minutes."
                                + " A policy's `maxOpenChanges` sets the limit."));
    }

    /** Reads only outlines, so that a flood of changes causes no requests. */
    private static boolean hasRoom(InfrastructureChange change, ChangeLookup changes, int most) {
        Set<String> ahead = new HashSet<>();
        changes.eachOutline(other -> {
            if (!ChangeObservation.of(other).hasEnded()
                    && change.getSpec().requester.equals(other.getSpec().requester)
                    && ParentChanges.of(other).isEmpty()
                    && (DraftChecks.isAdmitted(other)
                            || ((ChangeGroup.phase(other) != Phase.Refused || hasOwnPullRequest(other))
                                    && CreationOrder.OLDEST_FIRST.compare(other, change) < 0))) {
                ahead.add(proposal(other));
            }
        });
        ahead.remove(proposal(change));
        if (change.getSpec().supersedes != null) {
            ahead.remove(new ChangeId(change.getMetadata().getNamespace(), change.getSpec().supersedes).toString());
        }
        return ahead.size() < most;
    }

    /** Holdpoint also opens a pull request for refused edits, which get no branch. */
    private static boolean hasOwnPullRequest(InfrastructureChange change) {
        PullRequestStatus pull = change.getStatus().pullRequest;
        return ChangeOrigin.pullRequest(change).isEmpty() && pull != null && pull.state == PullRequestState.Open;
    }

    /** The changes of one pull request count once. */
    private static String proposal(InfrastructureChange change) {
        return ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest pull
                ? "#" + pull.number()
                : ChangeIds.of(change).toString();
    }
}
