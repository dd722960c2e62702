package dev.holdpoint.core.flow.simulation;

import static dev.holdpoint.core.flow.simulation.World.fact;

import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.GroupFlow;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.ImportStatus;
import dev.holdpoint.core.flow.Judgement;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.QueueTurn;
import dev.holdpoint.core.flow.ReplanTurn;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.flow.SplitView;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.flow.pullrequest.IntakeStep;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot.Content;
import dev.holdpoint.core.flow.pullrequest.MergeStep;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.core.flow.simulation.MemoryForge.Commit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Observes and performs for the controller's flow and the merge. */
record ControllerModel(World world, Change change) {
    private static final ReplanTurn AT_ONCE = new ReplanTurn(false, fact(Optional.empty()), Optional.empty(), false);

    void reconcile() {
        FlowDecision<Step> decision = world.flows.controller.apply(snapshot(), world.now);
        boolean reports = switch (change.phase) {
            case AWAITING_APPROVAL, APPLYING -> false;
            case APPROVED -> change.round.pod == Change.Pod.NONE;
            default -> true;
        };
        Optional<Hold> held = world.step(change, decision.step(), () -> perform(decision.step()));
        if (reports) {
            change.status = held.orElse(new Hold(decision.because(), decision.next(), decision.cause()));
        }
    }

    private ControllerSnapshot snapshot() {
        CommonFacts facts = new CommonFacts(
                change.phase,
                change.number,
                change.source == 0 ? Requested.PROPOSAL : Requested.PULL_REQUEST,
                change.partial,
                DraftState.NONE,
                StackMode.ENFORCE,
                change.withdrawal.map(WithdrawalReason::text),
                Optional.ofNullable(change.successor).map(it -> "change " + it.id),
                Optional.empty(),
                false,
                false);
        Change.Round round = change.round;
        SourceStatus source = change.built ? new SourceStatus.Built("") : new SourceStatus.Unbuilt();
        Basis basis = world.basis(change);
        Run plan =
                round.plan != null ? new Run.Delivered() : round.planning ? new Run.Running(1) : new Run.NotStarted(1);
        QueuePosition position = world.inFront(change)
                .<QueuePosition>map(it -> new QueuePosition.Busy("change " + it.id, WaitReason.OTHER_CHANGE.cause()))
                .orElseGet(QueuePosition.Clear::new);
        QueueTurn turn = change.queued ? new QueueTurn.Granted() : new QueueTurn.Outside();
        ApplyRun apply = world.applyRun(change);
        return switch (change.phase) {
            case NEW -> new ControllerSnapshot.Arrived(facts, turn);
            case PENDING, OPEN ->
                new ControllerSnapshot.Preparing(
                        facts, source, Optional.of(plan), position, fact(new ImportStatus.NotNeeded()), turn);
            case PLANNING ->
                new ControllerSnapshot.Planning(
                        facts,
                        source,
                        basis,
                        false,
                        new SplitView(false, Optional.empty(), fact(Optional.empty())),
                        position,
                        new ImportStatus.NotNeeded(),
                        fact(Optional.empty()),
                        turn,
                        new ControllerSnapshot.PlanRuns(
                                plan, round.rendered ? new Run.Delivered() : new Run.NotStarted(1), fact(0)),
                        new ControllerSnapshot.Review(
                                new Judgement.Asks(1, "Normal"),
                                round.previewed,
                                round.reported,
                                !change.numberRecorded || change.updatesPull(),
                                false,
                                fact(List.of())));
            case AWAITING_APPROVAL -> new ControllerSnapshot.AwaitingApproval(facts, source, basis, AT_ONCE);
            case REJECTED -> new ControllerSnapshot.Rejected(facts, source, basis, AT_ONCE);
            case APPROVED ->
                apply instanceof ApplyRun.NotStarted
                        ? new ControllerSnapshot.Approved(facts, source, basis, position, !change.numberRecorded)
                        : new ControllerSnapshot.ApplyStarted(facts, apply, false);
            case APPLYING -> new ControllerSnapshot.Applying(facts);
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED ->
                new ControllerSnapshot.Ended(
                        facts,
                        Optional.empty(),
                        Optional.empty(),
                        world.isMerged(change),
                        change.endRecorded && !change.equals(world.state(change).unmerged),
                        change.cleaned,
                        apply instanceof ApplyRun.Started,
                        change.updatesPull(),
                        fact(new GroupFlow(List.of())),
                        fact(Optional.empty()));
            case REFUSED, DRAFTED, REVIEWED -> throw new IllegalStateException("not simulated: " + change.phase);
        };
    }

    private Optional<Hold> perform(Step step) {
        switch (step) {
            case Step.JoinQueue join -> change.queued = true;
            case Step.Accept accept -> change.phase = FlowPhase.PENDING;
            case Step.BuildBranch build -> change.built = true;
            case Step.PlanAndBuildBranch build -> {
                change.built = true;
                change.round.planning = true;
            }
            case Step.MarkOpen open -> change.phase = FlowPhase.OPEN;
            case Step.BeginPlanning(var number) -> {
                change.round = number == change.number ? change.round : new Change.Round();
                change.number = number;
                change.phase = FlowPhase.PLANNING;
            }
            case Step.StartPlan start -> change.round.planning = true;
            case Step.StartRender start -> change.round.rendered = true;
            case Step.ReportPlan report -> change.round.reported = true;
            case Step.PublishPreview publish -> change.round.previewed = true;
            case Step.MarkAwaitingApproval mark -> {
                change.round.reported = true;
                change.queued = false;
                change.phase = FlowPhase.AWAITING_APPROVAL;
            }
            case Step.RequestRequeue requeue -> throw new AssertionError("the model's pods always have room");
            case Step.RequeueApply requeue -> throw new AssertionError("the model's pods always have room");
            case Step.EndRequeue requeue -> throw new AssertionError("the model's pods always have room");
            case Step.StartApply start -> change.round.pod = Change.Pod.STARTED;
            case Step.Merge merge -> {
                return merge();
            }
            case Step.CleanUp clean -> change.cleaned = true;
            case Step.End(var phase) -> change.phase = phase;
            case Step.AwaitPullRequest wait -> {}
            case Step.Wait wait -> {}
            default -> throw new IllegalStateException("not simulated: " + step);
        }
        return Optional.empty();
    }

    private Optional<Hold> merge() {
        MemoryForge forge = world.forge;
        Commit head = change.pull.head;
        int version = forge.version;
        MergeSnapshot seen = new MergeSnapshot(
                world.method,
                Duration.between(change.appliedAt, world.now),
                false,
                fact(change.pull.state),
                fact(content(head)),
                rules(head),
                fact(extra()),
                new MergeSnapshot.Commands("git merge", "git merge"));
        MergeStep last = Replies.run(
                steps -> world.flows.merge.apply(seen, steps),
                (MergeStep step) ->
                        world.step(change, step, () -> performMerge(step, seen, change.pull, head, version)),
                MergeStep.Last.class);
        return last instanceof MergeStep.Wait wait ? Optional.of(wait.hold()) : Optional.empty();
    }

    private MergeSnapshot.Rules rules(Commit head) {
        MemoryForge forge = world.forge;
        return new MergeSnapshot.Rules(
                fact(head.base() < forge.version),
                fact(forge.isKnownOutdated(head)),
                fact(head.source() % 2 == 0),
                fact(head.equals(change.refusedHead) && forge.unmetCheck(head).isPresent()),
                fact(forge.unmetCheck(head)));
    }

    private MergeSnapshot.Extra extra() {
        if (change.extra == null) {
            return MergeSnapshot.Extra.Missing.NO_BRANCH;
        }
        return change.extra.isOpen()
                ? new MergeSnapshot.Extra.Open("extra", rules(change.extra.head))
                : MergeSnapshot.Extra.Missing.NOT_OPEN;
    }

    private Content content(Commit head) {
        List<MemoryForge.Edit> pending = world.forge.pending(head);
        if (pending.equals(change.edits) && change.isIn(head)) {
            return new Content.Applied();
        }
        return pending.stream().filter(edit -> !edit.stack().isEmpty()).toList().equals(change.edits)
                ? new Content.Mixed(change.isIn(head), Optional.empty())
                : new Content.Unapplied();
    }

    private Reply performMerge(MergeStep step, MergeSnapshot seen, MemoryForge.Pull pull, Commit head, int version) {
        MemoryForge forge = world.forge;
        if (step instanceof MergeStep.OnExtra(var inner)) {
            return performMerge(inner, seen, change.extra, change.extra.head, version);
        }
        if (step instanceof MergeStep.SetGreen) {
            forge.statuses.put(head, IntakeStep.Status.SUCCESS);
        }
        if (!(step instanceof MergeStep.Action action)) {
            return Reply.DONE;
        }
        return switch (action) {
            case KEEP_COMMITS, REQUEST_REVIEWS -> Reply.DONE;
            case PUSH_EXTRA -> {
                change.extra = new MemoryForge.Pull();
                change.extra.number = pull.number;
                change.extra.state = PullState.ABSENT;
                forge.push(change.extra, change.edits);
                yield Reply.DONE;
            }
            case OPEN_EXTRA -> {
                forge.set(change.extra, PullState.OPEN);
                yield Reply.DONE;
            }
            case UPDATE_BRANCH -> forge.pushNeutral(pull, head, version, List.of());
            case MERGE -> {
                Reply reply = forge.merge(pull, head);
                change.mergedByOperator = pull.equals(change.pull) && reply instanceof Reply.Done;
                change.refusedHead = reply instanceof Reply.Denied ? head : null;
                yield reply;
            }
            case PUSH -> push(seen, head, version);
        };
    }

    private Reply push(MergeSnapshot seen, Commit head, int version) {
        boolean complete = seen.content().get() instanceof Content.Applied;
        World.require(
                world.method == MergeSnapshot.Method.PUSH
                        || !complete
                        || seen.state().get() != PullState.OPEN,
                "pushed past the branch rules",
                change);
        if (world.forge.version != version) {
            return Reply.MOVED;
        }
        if (!world.forge.operatorMayPush) {
            return new Reply.Denied("protected");
        }
        world.forge.addToBase(change.edits);
        if (complete) {
            world.forge.inBase.add(head);
        }
        return Reply.DONE;
    }
}
