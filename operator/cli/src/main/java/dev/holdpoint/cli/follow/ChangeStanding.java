package dev.holdpoint.cli.follow;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.review.text.ChangeProgress;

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
        ChangeProgress progress = ChangeProgress.of(change);
        ChangeStatus status = progress.status();
        // A change that was split has no apply of its own.
        if (status.members != null
                && !status.members.isEmpty()
                && status.members.stream().allMatch(member -> Boolean.TRUE.equals(member.merged))) {
            return applied;
        }
        return switch (progress.phase()) {
            case Withdrawn, Superseded, Expired -> closed;
            case Merged -> merged;
            case Failed -> progress.waitsFor(Actor.PLATFORM) ? needs_administrator : needs_revision;
            // Until the edits are merged, a checkout would propose them again.
            case Applied -> progress.waitsFor(Actor.NOBODY) ? applied : byActor(progress);
            case Applying -> byActor(progress);
            case Refused, Rejected ->
                change.getSpec().withdrawal == null && !ChangeState.isBecomingReady(change)
                        ? (progress.awaitsRejecters() ? needs_approval : needs_revision)
                        : working;
            case Pending, Open, Planning, AwaitingApproval, Approved, Reviewed, Drafted ->
                change.getSpec().withdrawal == null ? beforeApply(change, byActor(progress)) : working;
        };
    }

    private static ChangeStanding beforeApply(InfrastructureChange change, ChangeStanding byActor) {
        if (byActor == needs_administrator) {
            return byActor;
        }
        return ChangeState.isBecomingReady(change) ? working : ChangeState.isDrafted(change) ? draft : byActor;
    }

    private static ChangeStanding byActor(ChangeProgress progress) {
        if (progress.waitsFor(Actor.PLATFORM) || progress.forgeNeedsAdministrator()) {
            return needs_administrator;
        }
        if (progress.waitsFor(Actor.REQUESTER)) {
            return needs_revision;
        }
        if (Boolean.TRUE.equals(progress.status().observed) && progress.waitsFor(Actor.NOBODY)) {
            return reviewed;
        }
        return progress.waitsFor(Actor.APPROVERS) ? needs_approval : working;
    }
}
