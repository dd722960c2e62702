package dev.holdpoint.core.flow.simulation;

import static dev.holdpoint.core.flow.simulation.World.fact;

import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.Status;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.DraftMark;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.Predecessor;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.Revision;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.flow.pullrequest.Reply;
import java.util.List;
import java.util.Optional;

/** Observes and performs for one reconcile of a change's pull request. */
final class PullRequestModel {
    private final World world;
    private final MemoryForge forge;
    private final Change change;
    private MemoryForge.Commit head;
    private boolean numbered;
    private boolean withdrawn;

    PullRequestModel(World world, Change change) {
        this.world = world;
        this.forge = world.forge;
        this.change = change;
    }

    void reconcile() {
        if (change.phase == FlowPhase.NEW || change.isShown()) {
            return;
        }
        withdrawn = change.withdrawal.isPresent();
        head = change.pull == null ? null : change.pull.head;
        PullRequestSnapshot seen = new PullRequestSnapshot(
                new PullRequestSnapshot.Change(
                        change.phase,
                        change.withdrawal,
                        change.partial,
                        false,
                        false,
                        change.awaitsUpdate,
                        false,
                        DraftMark.NOBODY,
                        false),
                change.source == 0
                        ? new PullRequestKind.Proposed(false, false)
                        : new PullRequestKind.Source(false, PullRequestKind.Parent.NONE),
                change.numberRecorded,
                new PullRequestSnapshot.Pull(
                        0,
                        head == null ? PullState.ABSENT : change.pull.state,
                        Optional.empty(),
                        fact(head != null && change.isIn(head)),
                        fact(forge.inBase.contains(head))),
                new PullRequestSnapshot.Base(
                        "main",
                        false,
                        fact(Optional.of("merge").filter(any -> world.isMerged(change))),
                        change.endRecorded,
                        fact(false),
                        fact(Optional.empty())),
                new PullRequestSnapshot.Others(
                        fact(predecessor()),
                        fact(revision()),
                        fact(change.source != 0
                                && !world.latest(change.pull).orElseThrow().equals(change))),
                fact(change.source == 0 || change.round.previewed),
                fact(Optional.empty()));
        Replies.run(
                steps -> world.flows.pullRequest.apply(seen, steps),
                (PullRequestStep step) -> world.step(change, step, () -> perform(step)),
                PullRequestStep.Last.class);
    }

    private Predecessor predecessor() {
        Change older = change.predecessor;
        if (older == null || !older.updatesPull()) {
            return Predecessor.NONE;
        }
        if (older.isBeforeApply()) {
            return Predecessor.ENDING;
        }
        return older.phase == FlowPhase.SUPERSEDED && older.pull.state == PullState.OPEN
                ? Predecessor.ENDED
                : Predecessor.NONE;
    }

    private Revision revision() {
        Change newer = change.successor;
        if (change.source != 0 || change.phase != FlowPhase.SUPERSEDED) {
            return Revision.NONE;
        }
        if (newer.numberRecorded) {
            return newer.pull.equals(change.pull) ? Revision.TOOK_OVER : Revision.NONE;
        }
        return newer.phase.isEnd() ? Revision.NONE : Revision.STARTING;
    }

    private Reply perform(PullRequestStep step) {
        switch (step) {
            case PullRequestStep.Action action -> {
                return act(action);
            }
            case PullRequestStep.Comment comment ->
                change.pull.comments.put(
                        change.source == 0 ? "change " + change.id : change.stack,
                        change.round.reported ? change.round.plan.id() : 0);
            case PullRequestStep.Withdraw(var reason) -> change.withdraw(reason);
            // Nobody here can merge without Holdpoint's green status, but a head can be merged before the intake has
            // seen it.
            case PullRequestStep.RaiseAlarm alarm ->
                World.require(
                        !withdrawn && !change.isIn(head) && alarm.text().contains("may have"),
                        "raised a false alarm",
                        change);
            case PullRequestStep.MarkMerged mark -> forge.set(change.pull, PullState.MERGED);
            case PullRequestStep.Wait wait -> change.numberRecorded |= numbered;
            case PullRequestStep.Release release -> {
                change.release = Optional.of(release);
                forge.activity.add(change.pull.number);
            }
            default -> throw new IllegalStateException("not simulated: " + step);
        }
        return Reply.DONE;
    }

    private Reply act(PullRequestStep.Action action) {
        switch (action) {
            case OPEN -> {
                if (change.pull == null || !change.pull.isOpen()) {
                    change.pull = forge.open(true, change.edits);
                }
            }
            case INHERIT -> change.pull = change.predecessor.pull;
            case RECORD_NUMBER -> numbered = true;
            case PUSH_EDITS -> {
                if (!change.pull.head.equals(head)) {
                    return Reply.MOVED;
                }
                if (!change.isIn(head)) {
                    forge.push(change.pull, change.edits);
                    head = change.pull.head;
                }
            }
            case PUSH_PLAN_COMMIT -> {
                return change.phase == FlowPhase.AWAITING_APPROVAL
                                && !head.plans().contains(change.round.plan.id())
                        ? push(head.base(), List.of(change.round.plan.id()))
                        : Reply.DONE;
            }
            case UPDATE_BRANCH -> {
                return head.base() < forge.version ? push(forge.version, List.of()) : Reply.DONE;
            }
            case SET_STATUS ->
                forge.statuses.put(
                        head,
                        change.phase.isEnd() && change.phase != FlowPhase.APPLIED ? Status.FAILURE : Status.PENDING);
            case SET_APPLIED -> forge.statuses.put(head, Status.SUCCESS);
            case RECHECK -> forge.activity.add(change.pull.number);
            case CLOSE -> {
                if (!change.pull.merging && change.pull.state != PullState.MERGED) {
                    forge.set(change.pull, PullState.CLOSED);
                }
            }
            case RECORD_SHOWN,
                    REQUEST_REVIEWS,
                    ANSWER_COMMANDS,
                    ANSWER_LATE_REVIEWS,
                    READ_FEEDBACK,
                    FINISH_COMMENT -> {}
            default -> throw new IllegalStateException("not simulated: " + action);
        }
        return Reply.DONE;
    }

    private Reply push(int base, List<Integer> plans) {
        Reply reply = forge.pushNeutral(change.pull, head, base, plans);
        head = reply instanceof Reply.Done ? change.pull.head : head;
        return reply;
    }
}
