package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RejectionStatus;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a change waits for, and for whom. Comments, the CLI, MCP, the console and notifications all read a status through this view,
 * and take the command from {@link NextCommand}.
 *
 * @param actor empty until the operator has seen the change
 * @param message empty until then
 */
public record ChangeProgress(ChangeStatus status, Optional<Actor> actor, String message) {
    private static final Set<Phase> ENDS =
            EnumSet.of(Phase.Applied, Phase.Failed, Phase.Withdrawn, Phase.Superseded, Phase.Expired, Phase.Merged);

    public static ChangeProgress of(InfrastructureChange change) {
        return of(Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new));
    }

    public static ChangeProgress of(ChangeStatus status) {
        return new ChangeProgress(
                status, Actor.named(status.nextActor), Objects.requireNonNullElse(status.message, ""));
    }

    /** For readers outside the forge: a pull request that only an administrator can repair comes before anything else. */
    public ChangeProgress withForgeProblem() {
        return forgeNeedsAdministrator()
                ? new ChangeProgress(
                        status,
                        Optional.of(Actor.PLATFORM),
                        Objects.requireNonNullElse(status.pullRequest.problem, message))
                : this;
    }

    public boolean forgeNeedsAdministrator() {
        return status.pullRequest != null && Actor.PLATFORM.word().equals(status.pullRequest.nextActor);
    }

    public Phase phase() {
        return Objects.requireNonNullElse(status.phase, Phase.Pending);
    }

    public boolean hasEnded() {
        return ENDS.contains(phase());
    }

    /** Needs the whole change, not its outline. */
    public WaitCause cause() {
        return WaitStatuses.read(this);
    }

    public WaitReason reason() {
        return cause().reason();
    }

    public boolean waitsFor(Actor... any) {
        return actor.filter(List.of(any)::contains).isPresent();
    }

    public boolean waitsForPeople() {
        return waitsFor(Actor.REQUESTER, Actor.APPROVERS, Actor.PLATFORM);
    }

    /** Whether the change waits for a person or for another change. */
    public boolean isBlocked() {
        return waitsForPeople() || cause().blocker().isPresent();
    }

    /** Whether Holdpoint takes the next step, also if it has not seen the change yet. */
    public boolean isWithHoldpoint() {
        return actor.isEmpty() || waitsFor(Actor.HOLDPOINT);
    }

    /** A change keeps the phase AwaitingApproval while something other than approvals blocks it. */
    public boolean needsApprovals() {
        return phase() == Phase.AwaitingApproval && !reason().followsApproval();
    }

    /** Whether only rejections of earlier revisions block the change, so that their authors are next, and not the requester. */
    public boolean awaitsRejecters() {
        List<RejectionStatus> blocking = Stream.ofNullable(status.rejections)
                .flatMap(List::stream)
                .filter(it -> Boolean.TRUE.equals(it.blocks))
                .toList();
        return phase() == Phase.Rejected
                && !blocking.isEmpty()
                && blocking.stream().allMatch(it -> Boolean.TRUE.equals(it.revised));
    }

    /** Whether the plan has its approvals, and its apply has not begun. */
    public boolean isApproved() {
        return phase() == Phase.Approved || (phase() == Phase.AwaitingApproval && !needsApprovals());
    }

    /** Whether the change is applied, and blocks its stack until a person sees to its merge. */
    public boolean needsMerge() {
        return phase() == Phase.Applied && waitsForPeople();
    }

    /** The state in a few words of our own. */
    public String headline() {
        return new StateHeadline(this).text();
    }
}
