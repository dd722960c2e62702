package dev.holdpoint.cli.follow;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Exit;
import java.util.Objects;

/** A change's phase and next actor, reduced to what its requester does next. The names are those in JSON. */
public enum ChangeStanding {
    working(Exit.UNAVAILABLE),
    needs_approval(Exit.HUMANS),
    needs_revision(Exit.REFUSED),
    needs_administrator(Exit.STALLED),
    applied(Exit.DONE),
    closed(Exit.REFUSED),
    reviewed(Exit.DONE),
    merged(Exit.DONE),
    draft(Exit.HUMANS);

    private final int exit;

    ChangeStanding(int exit) {
        this.exit = exit;
    }

    int exit() {
        return exit;
    }

    static ChangeStanding of(InfrastructureChange change) {
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        Phase phase = ChangeState.phase(change);
        // A change that was split has no apply of its own.
        if (status.members != null
                && !status.members.isEmpty()
                && status.members.stream().allMatch(member -> Boolean.TRUE.equals(member.merged))) {
            return applied;
        }
        return switch (phase) {
            case Withdrawn, Superseded, Expired -> closed;
            case Merged -> merged;
            case Failed -> "platform".equals(status.nextActor) ? needs_administrator : needs_revision;
            // Until the edits are merged, a checkout would propose them again.
            case Applied -> "nobody".equals(status.nextActor) ? applied : byActor(status);
            case Applying -> byActor(status);
            case Refused, Rejected ->
                change.getSpec().withdrawal == null && !ChangeState.isBecomingReady(change) ? needs_revision : working;
            case Pending, Open, Planning, AwaitingApproval, Approved, Reviewed, Drafted ->
                change.getSpec().withdrawal == null ? beforeApply(change, byActor(status)) : working;
        };
    }

    private static ChangeStanding beforeApply(InfrastructureChange change, ChangeStanding byActor) {
        if (byActor == needs_administrator) {
            return byActor;
        }
        return ChangeState.isBecomingReady(change) ? working : ChangeState.isDrafted(change) ? draft : byActor;
    }

    private static ChangeStanding byActor(ChangeStatus status) {
        if ("platform".equals(status.nextActor)
                || (status.pullRequest != null && "platform".equals(status.pullRequest.nextActor))) {
            return needs_administrator;
        }
        if ("requester".equals(status.nextActor)) {
            return needs_revision;
        }
        if (Boolean.TRUE.equals(status.observed) && "nobody".equals(status.nextActor)) {
            return reviewed;
        }
        return "approvers".equals(status.nextActor) ? needs_approval : working;
    }
}
