package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Duration;
import java.util.Objects;

/** Follows a new change until its plan can be reviewed, or until somebody else must act. */
final class ProposalProgress {
    private static final Duration POLL = Duration.ofMillis(500);

    private final StateClient cluster;
    private final boolean onForge;

    /** @param onForge whether the repository has pull requests */
    ProposalProgress(StateClient cluster, boolean onForge) {
        this.cluster = cluster;
        this.onForge = onForge;
    }

    /** Returns the change as it is then, or after the time limit. */
    InfrastructureChange follow(InfrastructureChange opened, Duration limit) {
        return new Poller(POLL, limit).follow(opened, it -> ChangeFinder.reread(cluster, it), this::isSettled);
    }

    private boolean isSettled(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        if (status == null) {
            return false;
        }
        if (!ChangeState.isOpen(change)
                || ChangeState.needsAdministrator(change)
                || ChangeProgress.of(change).forgeNeedsAdministrator()) {
            return true;
        }
        if (ChangeState.phase(change) == Phase.AwaitingApproval) {
            // Reviewers are requested once the comment shows this round's plan.
            return !onForge
                    || (status.pullRequest != null && Objects.equals(status.pullRequest.reviewersRound, status.round));
        }
        if (!ChangeState.isBeforeReview(change) && !ChangeState.isDrafted(change)) {
            return true;
        }
        boolean forPeople = ChangeProgress.of(change).waitsFor(Actor.APPROVERS, Actor.REQUESTER);
        boolean allPlanned = status.members != null
                && !status.members.isEmpty()
                && status.members.stream()
                        .allMatch(member -> member.phase != null && !ChangeState.isBeforeReview(member.phase));
        return (forPeople || allPlanned)
                && (!onForge || (status.pullRequest != null && status.pullRequest.url != null));
    }
}
