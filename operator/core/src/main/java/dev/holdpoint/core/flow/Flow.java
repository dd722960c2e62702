package dev.holdpoint.core.flow;

import dev.holdpoint.core.flow.ControllerSnapshot.ApplyStarted;
import dev.holdpoint.core.flow.ControllerSnapshot.Applying;
import dev.holdpoint.core.flow.ControllerSnapshot.Approved;
import dev.holdpoint.core.flow.ControllerSnapshot.Arrived;
import dev.holdpoint.core.flow.ControllerSnapshot.AwaitingApproval;
import dev.holdpoint.core.flow.ControllerSnapshot.Drafted;
import dev.holdpoint.core.flow.ControllerSnapshot.Ended;
import dev.holdpoint.core.flow.ControllerSnapshot.InRound;
import dev.holdpoint.core.flow.ControllerSnapshot.Planning;
import dev.holdpoint.core.flow.ControllerSnapshot.PredatesGap;
import dev.holdpoint.core.flow.ControllerSnapshot.Preparing;
import dev.holdpoint.core.flow.ControllerSnapshot.Queued;
import dev.holdpoint.core.flow.ControllerSnapshot.Refused;
import dev.holdpoint.core.flow.ControllerSnapshot.Rejected;
import dev.holdpoint.core.flow.ControllerSnapshot.Reviewed;
import dev.holdpoint.core.flow.ControllerSnapshot.Unplanned;
import dev.holdpoint.core.flow.ControllerSnapshot.Unverified;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The controller's whole state machine. Pure: the same snapshot and instant give the same decision. What the attestor
 * does is decided by {@link AttestFlow}; the two share no step.
 */
public final class Flow {
    /** A run that delivered nothing is tried so often at once; then a person should look. */
    public static final int MAX_ATTEMPTS = 3;

    /**
     * Render pods that may wait for their plans at a time. They have a namespace with the renders of attestor and
     * finished plans, of which its quota lets 50 pods in.
     */
    public static final int MAX_WAITING_RENDERS = 8;

    static final String BRANCH_DELETED = "the change's branch was deleted; creating it again";

    private Flow() {}

    /** Decides the one next step. */
    public static FlowDecision<Step> decide(ControllerSnapshot snapshot, Instant now) {
        return switch (snapshot) {
            case Arrived seen -> arrived(seen.turn());
            case Queued seen -> unlessEnding(seen, now, () -> inQueue(new Step.AwaitTurn(), seen.turn()));
            case Unverified seen ->
                seen.change().phase().isEnd()
                        ? EndFlow.unverified(seen)
                        : unlessEnding(seen, now, () -> awaitSettings(seen.settings()));
            case PredatesGap seen -> endedByPerson(seen.change()).orElseGet(() -> expire(seen.change()));
            case Preparing seen -> unlessEnding(seen, now, () -> inTurn(seen, preparing(seen)));
            case Planning seen ->
                seen.split()
                        .merged()
                        .map(outcome -> end(FlowPhase.SUPERSEDED, outcome))
                        .orElseGet(() -> unlessEnding(seen, now, () -> inTurn(seen, PlanningFlow.decide(seen))));
            case Refused seen -> unlessEnding(seen, now, () -> refused(seen, now));
            case Drafted seen -> unlessEnding(seen, now, () -> DraftFlow.drafted(seen));
            case Reviewed seen -> unlessEnding(seen, now, () -> ObserveFlow.reviewed(seen));
            case AwaitingApproval seen -> unlessEnding(seen, now, () -> awaiting(seen, now));
            case Rejected seen -> unlessEnding(seen, now, () -> rejected(seen, now));
            case Approved seen -> unlessEnding(seen, now, () -> approved(seen));
            case ApplyStarted seen -> applyStarted(seen);
            case Applying seen -> waitFor("the apply run holds the lock");
            case Ended seen -> EndFlow.decide(seen, now);
        };
    }

    /** Until an apply run exists, the team's merge, a withdrawal, a newer change and expiry come before all other steps. */
    private static FlowDecision<Step> unlessEnding(
            ControllerSnapshot seen, Instant now, Supplier<FlowDecision<Step>> otherwise) {
        CommonFacts change = seen.change();
        return endedByPerson(change)
                .or(() -> change.expires().filter(end -> !now.isBefore(end)).map(end -> expire(change)))
                .orElseGet(otherwise);
    }

    private static Optional<FlowDecision<Step>> endedByPerson(CommonFacts change) {
        if (change.observes() && change.mergedByTeam()) {
            return Optional.of(end(FlowPhase.MERGED, ObserveFlow.MERGED));
        }
        return withdraw(change)
                .or(() -> change.supersededBy().map(newer -> end(FlowPhase.SUPERSEDED, "superseded by " + newer)));
    }

    private static Optional<FlowDecision<Step>> withdraw(CommonFacts change) {
        return change.withdrawal().map(why -> end(FlowPhase.WITHDRAWN, "withdrawn: " + why));
    }

    private static FlowDecision<Step> expire(CommonFacts change) {
        return end(FlowPhase.EXPIRED, EndFlow.expired(change));
    }

    private static FlowDecision<Step> end(FlowPhase phase, String because) {
        return decision(new Step.End(phase), because, Actor.NOBODY);
    }

    private static FlowDecision<Step> awaitSettings(UnverifiedSettings settings) {
        return decision(new Step.Wait(), settings.why(), settings.next()).on(WaitReason.SETTINGS);
    }

    private static FlowDecision<Step> arrived(QueueTurn turn) {
        return switch (turn) {
            case QueueTurn.Outside outside -> joinQueue();
            case QueueTurn.Waiting waiting -> inQueue(new Step.Accept(), waiting);
            case QueueTurn.Granted granted -> decision(new Step.Accept(), "accepted", Actor.HOLDPOINT);
        };
    }

    /** Scans, pushes, the pull request and every run follow from these steps, so only they wait for a turn. */
    private static FlowDecision<Step> inTurn(Unplanned seen, FlowDecision<Step> decision) {
        boolean costly = decision.step() instanceof Step.BuildBranch
                || decision.step() instanceof Step.PlanAndBuildBranch
                || decision.step() instanceof Step.StartPlan;
        if (!costly) {
            return decision;
        }
        return switch (seen.turn()) {
            case QueueTurn.Outside outside -> joinQueue();
            case QueueTurn.Waiting waiting -> inQueue(new Step.AwaitTurn(), waiting);
            case QueueTurn.Granted granted -> decision;
        };
    }

    private static FlowDecision<Step> joinQueue() {
        return decision(new Step.JoinQueue(), "joining the plan queue", Actor.HOLDPOINT);
    }

    private static FlowDecision<Step> inQueue(Step step, QueueTurn.Waiting turn) {
        return decision(step, turn.message(), Actor.HOLDPOINT).on(WaitReason.PLAN_QUEUE);
    }

    private static FlowDecision<Step> preparing(Preparing seen) {
        boolean pending = seen.change().phase() == FlowPhase.PENDING;
        return switch (seen.source()) {
            case SourceStatus.Unbuilt unbuilt
            when pending ->
                decision(
                        isFreeToPlan(seen) ? new Step.PlanAndBuildBranch() : new Step.BuildBranch(),
                        "creating the change's branch",
                        Actor.HOLDPOINT);
            case SourceStatus.Unbuilt unbuilt -> buildBranch(BRANCH_DELETED);
            case SourceStatus.Built built ->
                decision(
                        pending
                                ? new Step.MarkOpen()
                                : new Step.BeginPlanning(seen.change().round()),
                        "the change's branch is ready",
                        Actor.HOLDPOINT);
            case SourceStatus.Moved moved -> buildBranch(moved.why());
            case SourceStatus.Refused refused -> refuse(refused.findings());
        };
    }

    /** Whether the round has no plan run yet, and waits neither for an apply nor for an import. */
    private static boolean isFreeToPlan(Preparing seen) {
        return seen.plan().filter(Run.NotStarted.class::isInstance).isPresent()
                && seen.stackQueue() instanceof QueuePosition.Clear
                && seen.stateImport().get() instanceof ImportStatus.NotNeeded;
    }

    /** The attestor finds a refusal by the round in the status, so no other round begins before it is recorded. */
    private static FlowDecision<Step> refused(Refused seen, Instant now) {
        if (!seen.recorded()) {
            return waitFor("refused; waiting for the attestor to record it");
        }
        if (seen.editsChanged() || seen.source() instanceof SourceStatus.Unbuilt) {
            return nextRound(seen, "the edits have changed");
        }
        String refused = "refused; " + seen.change().requested().revise() + ", or withdraw";
        return switch (seen.change().draft()) {
            case DRAFT -> DraftFlow.stays(seen, refused, WaitReason.REVISION);
            // The draft's findings may lack their details, and the ledger has closed its round.
            case MARKED_READY -> nextRound(seen, DraftFlow.READY);
            case NONE ->
                seen.change().observes()
                        ? ObserveFlow.stays(seen, ObserveFlow.REFUSED, Actor.REQUESTER)
                        : awaitRequester(seen, seen.replan(), now, refused, WaitReason.REVISION);
        };
    }

    private static FlowDecision<Step> awaiting(AwaitingApproval seen, Instant now) {
        if (seen.change().observes()) {
            return ObserveFlow.replan(seen);
        }
        ReplanTurn replan = seen.replan();
        return lost(seen)
                .orElseGet(() -> waitsForLine(seen, replan, now)
                        ? decision(new Step.AwaitLine(), ReplanTurn.message(replan.inLine()), Actor.HOLDPOINT)
                                .on(ReplanTurn.cause(replan.inLine(), replan.ahead()))
                        : waitUnlessOutdated(seen, "waiting for approvals", Actor.APPROVERS));
    }

    private static FlowDecision<Step> rejected(Rejected seen, Instant now) {
        return seen.change().observes()
                ? ObserveFlow.replan(seen)
                : awaitRequester(seen, seen.replan(), now, "rejected by a reviewer", WaitReason.REJECTION);
    }

    private static FlowDecision<Step> awaitRequester(
            InRound seen, ReplanTurn replan, Instant now, String because, WaitReason reason) {
        return waitsForLine(seen, replan, now)
                ? decision(new Step.AwaitLine(), because + "; " + ReplanTurn.message(replan.inLine()), Actor.REQUESTER)
                        .on(reason)
                : waitUnlessOutdated(seen, because, Actor.REQUESTER);
    }

    /** The next apply would outdate a new plan of the same edits again, so that plan waits for its turn. */
    private static boolean waitsForLine(InRound seen, ReplanTurn replan, Instant now) {
        boolean outdated = seen.source() instanceof SourceStatus.Moved moved
                ? moved.byBase()
                : seen.basis().stale().isPresent();
        return outdated && !replan.hasCome(now);
    }

    /** If the reviewed commit is gone, nobody could merge it. The next round builds it again, or refuses the edits. */
    static Optional<FlowDecision<Step>> lost(InRound seen) {
        Optional<String> why = switch (seen.source()) {
            case SourceStatus.Unbuilt unbuilt -> Optional.of(BRANCH_DELETED);
            case SourceStatus.Refused refused ->
                refused.findings().stream().map(Objection::toString).findFirst();
            case SourceStatus.Built built -> Optional.empty();
            case SourceStatus.Moved moved -> Optional.empty();
        };
        return why.map(it -> nextRound(seen, it));
    }

    /** A round ends when its edits, its inputs, its settings or its state change, and only then. */
    static Optional<FlowDecision<Step>> outdated(InRound seen) {
        return seen.source() instanceof SourceStatus.Moved moved
                ? Optional.of(nextRound(seen, moved.why()))
                : seen.basis().stale().map(why -> nextRound(seen, why));
    }

    static FlowDecision<Step> waitUnlessOutdated(InRound seen, String because, Actor next) {
        return outdated(seen).orElseGet(() -> decision(new Step.Wait(), because, next));
    }

    private static FlowDecision<Step> approved(Approved seen) {
        return seen.change().observes()
                ? ObserveFlow.replan(seen)
                : lost(seen).or(() -> outdated(seen)).orElseGet(() -> startApply(seen));
    }

    private static FlowDecision<Step> startApply(Approved seen) {
        return switch (seen.applyQueue()) {
            // Somebody may have closed the pull request to stop the apply.
            case QueuePosition.Clear clear
            when seen.pullRequestUnread() ->
                decision(
                                new Step.AwaitPullRequest(),
                                "approved; the apply waits until the pull request can be read",
                                Actor.HOLDPOINT)
                        .on(WaitReason.OUTAGE);
            case QueuePosition.Clear clear ->
                decision(new Step.StartApply(), "approved; starting the apply run", Actor.HOLDPOINT);
            case QueuePosition.Busy busy -> busy.waiting("");
        };
    }

    /** A run stops by itself if it sees a withdrawal before its engine starts. The change is withdrawn once that run is gone. */
    private static FlowDecision<Step> applyStarted(ApplyStarted seen) {
        String recording = "; waiting for the attestor to record the result";
        return switch (seen.run()) {
            // A pod would fail if it started after its window. While it waits for room, another pod can take its place.
            case ApplyRun.Starting run
            when run.lacksRoom() && seen.windowClosed() -> requeue(ApplyRun.Requeuing.Stage.DUE);
            case ApplyRun.Starting run -> waitFor("starting the apply pod");
            case ApplyRun.Requeuing(var stage) -> requeue(stage);
            case ApplyRun.Stuck run -> waitFor("the apply pod did not start in time" + recording);
            case ApplyRun.Started run -> waitFor("the apply run is about to take the lock");
            case ApplyRun.Idle run -> waitFor("the apply pod has not taken the lock");
            case ApplyRun.Unreachable run -> decision(new Step.Wait(), run.why(), Actor.PLATFORM);
            case ApplyRun.Overdue run -> waitFor("the apply run is past its time limit and still has the state lock");
            case ApplyRun.Finished run -> waitFor("the apply run ended" + recording);
            case ApplyRun.Leaving run -> waitFor("the apply run ended" + recording);
            case ApplyRun.Gone run ->
                withdraw(seen.change())
                        .filter(any -> run.claim() == ApplyRun.Gone.Claim.NONE)
                        .orElseGet(() -> waitFor("the apply run is gone" + recording));
            case ApplyRun.NotStarted run -> throw new IllegalArgumentException("ApplyStarted needs a run");
        };
    }

    private static FlowDecision<Step> requeue(ApplyRun.Requeuing.Stage stage) {
        Step step = switch (stage) {
            case DUE -> new Step.RequestRequeue();
            case REQUESTED -> new Step.Wait();
            case CONFIRMED -> new Step.RequeueApply();
            case REMOVED -> new Step.EndRequeue();
        };
        return decision(step, OrderFlow.REQUEUED, Actor.HOLDPOINT);
    }

    static FlowDecision<Step> nextRound(InRound seen, String because) {
        return decision(new Step.BeginPlanning(seen.change().round() + 1), because, Actor.HOLDPOINT);
    }

    static FlowDecision<Step> buildBranch(String because) {
        return decision(new Step.BuildBranch(), because, Actor.HOLDPOINT);
    }

    /** Waits for Holdpoint itself. */
    static FlowDecision<Step> waitFor(String because) {
        return decision(new Step.Wait(), because, Actor.HOLDPOINT);
    }

    static FlowDecision<Step> refuse(List<Objection> findings) {
        return decision(
                new Step.Refuse(findings),
                findings.isEmpty() ? "refused" : findings.getFirst().toString(),
                Actor.REQUESTER);
    }

    static FlowDecision<Step> decision(Step step, String because, Actor next) {
        return new FlowDecision<>(step, because, next);
    }
}
