package dev.holdpoint.core.flow;

import dev.holdpoint.core.apply.StackMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

    private Flow() {}

    /** Decides the one next step. */
    public static FlowDecision<Step> decide(ControllerSnapshot seen, Instant now) {
        return switch (seen.stage()) {
            case NEW ->
                switch (seen.turn()) {
                    case QueueTurn.Outside outside -> joinQueue();
                    case QueueTurn.Waiting waiting ->
                        decision(new Step.Accept(), waiting.message(), Actor.HOLDPOINT)
                                .on(WaitReason.PLAN_QUEUE);
                    case QueueTurn.Granted granted -> decision(new Step.Accept(), "accepted", Actor.HOLDPOINT);
                };
            case PENDING -> early(seen, now, Flow::pending);
            case OPEN -> early(seen, now, Flow::open);
            case PLANNING ->
                seen.split()
                        .merged()
                        .map(outcome -> decision(new Step.End(FlowPhase.SUPERSEDED), outcome, Actor.NOBODY))
                        .orElseGet(() -> early(seen, now, PlanningFlow::decide));
            case REFUSED -> early(seen, now, it -> refused(it, now));
            case AWAITING_APPROVAL -> early(seen, now, it -> awaiting(it, now));
            case REVIEWED -> early(seen, now, ObserveFlow::reviewed);
            case DRAFTED -> early(seen, now, DraftFlow::drafted);
            case REJECTED -> early(seen, now, it -> rejected(it, now));
            case APPROVED -> early(seen, now, Flow::approved);
            case APPLYING -> decision(new Step.Wait(), "the apply run holds the lock", Actor.HOLDPOINT);
            case APPLIED -> EndFlow.applied(seen, now);
            case FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED -> EndFlow.ended(seen);
        };
    }

    /**
     * Withdrawal, supersession, expiry and settings that are not in force come before everything else, as long as no
     * run has the order. The run of an order stops by itself when it sees a withdrawal before its engine starts; when it
     * is gone and never claimed the order, the change is withdrawn after all.
     */
    private static FlowDecision<Step> early(
            ControllerSnapshot seen, Instant now, Function<ControllerSnapshot, FlowDecision<Step>> otherwise) {
        boolean started = !(seen.apply() instanceof ApplyRun.NotStarted);
        if (seen.mode() == StackMode.OBSERVE && seen.merged() && !started) {
            return decision(new Step.End(FlowPhase.MERGED), ObserveFlow.MERGED, Actor.NOBODY);
        }
        if (seen.withdrawal().isPresent() && (!started || isGoneUnclaimed(seen.apply()))) {
            return decision(
                    new Step.End(FlowPhase.WITHDRAWN),
                    "withdrawn: " + seen.withdrawal().get(),
                    Actor.NOBODY);
        }
        if (started) {
            return otherwise.apply(seen);
        }
        if (seen.supersededBy().isPresent()) {
            return decision(
                    new Step.End(FlowPhase.SUPERSEDED),
                    "superseded by " + seen.supersededBy().get(),
                    Actor.NOBODY);
        }
        if (seen.predatesGap()
                || seen.expires().filter(end -> !now.isBefore(end)).isPresent()) {
            return decision(new Step.End(FlowPhase.EXPIRED), expired(seen), Actor.NOBODY);
        }
        return switch (seen.settings()) {
            case SettingsStanding.InForce in -> inTurn(seen, otherwise.apply(seen));
            case SettingsStanding.NotInForce not ->
                decision(new Step.Wait(), not.why(), not.next()).on(WaitReason.SETTINGS);
        };
    }

    static String expired(ControllerSnapshot seen) {
        if (seen.predatesGap()) {
            return "expired: the ledger lost entries, which ends all earlier changes; "
                    + seen.requested().planAgain();
        }
        if (seen.draft() == DraftState.DRAFT) {
            return DraftFlow.EXPIRED;
        }
        return seen.mode() == StackMode.OBSERVE
                ? ObserveFlow.EXPIRED
                : "expired: it was not approved and applied in time";
    }

    /** Scans, pushes, the pull request and every run follow from these steps, so only they wait for a turn. */
    private static FlowDecision<Step> inTurn(ControllerSnapshot seen, FlowDecision<Step> decision) {
        boolean costly = decision.step() instanceof Step.BuildBranch
                || decision.step() instanceof Step.PlanAndBuildBranch
                || decision.step() instanceof Step.StartPlan;
        if (!costly) {
            return decision;
        }
        return switch (seen.turn()) {
            case QueueTurn.Outside outside -> joinQueue();
            case QueueTurn.Waiting waiting ->
                decision(new Step.AwaitTurn(), waiting.message(), Actor.HOLDPOINT)
                        .on(WaitReason.PLAN_QUEUE);
            case QueueTurn.Granted granted -> decision;
        };
    }

    private static FlowDecision<Step> joinQueue() {
        return decision(new Step.JoinQueue(), "joining the plan queue", Actor.HOLDPOINT);
    }

    private static boolean isGoneUnclaimed(ApplyRun apply) {
        return apply instanceof ApplyRun.Gone gone && gone.claim() == ApplyRun.Gone.Claim.NONE;
    }

    private static FlowDecision<Step> pending(ControllerSnapshot seen) {
        return switch (seen.source()) {
            case SourceStatus.Unbuilt unbuilt ->
                decision(
                        PlanningFlow.isFreeToPlan(seen) ? new Step.PlanAndBuildBranch() : new Step.BuildBranch(),
                        "creating the change's branch",
                        Actor.HOLDPOINT);
            case SourceStatus.Built built ->
                decision(new Step.MarkOpen(), "the change's branch is ready", Actor.HOLDPOINT);
            case SourceStatus.Moved moved -> decision(new Step.BuildBranch(), moved.why(), Actor.HOLDPOINT);
            case SourceStatus.Refused refused -> refuse(refused.findings());
        };
    }

    private static FlowDecision<Step> open(ControllerSnapshot seen) {
        return switch (seen.source()) {
            case SourceStatus.Unbuilt unbuilt ->
                decision(new Step.BuildBranch(), "the change's branch was deleted; creating it again", Actor.HOLDPOINT);
            case SourceStatus.Moved moved -> decision(new Step.BuildBranch(), moved.why(), Actor.HOLDPOINT);
            case SourceStatus.Built built ->
                decision(new Step.BeginPlanning(seen.round()), "the change's branch is ready", Actor.HOLDPOINT);
            case SourceStatus.Refused refused -> refuse(refused.findings());
        };
    }

    /** The attestor finds a refusal by the round that stands in the status, so no other begins before it is recorded. */
    private static FlowDecision<Step> refused(ControllerSnapshot seen, Instant now) {
        if (seen.unrecordedRefusal()) {
            return decision(new Step.Wait(), "refused; waiting for the attestor to record it", Actor.HOLDPOINT);
        }
        if (seen.source() instanceof SourceStatus.Unbuilt) {
            return decision(new Step.BeginPlanning(seen.round() + 1), "the edits have changed", Actor.HOLDPOINT);
        }
        String refused = "refused; " + seen.requested().revise() + ", or withdraw";
        return switch (seen.draft()) {
            case DRAFT -> DraftFlow.stays(seen, refused);
            // The draft's findings may lack their details, and the ledger has closed its round.
            case MARKED_READY -> decision(new Step.BeginPlanning(seen.round() + 1), DraftFlow.READY, Actor.HOLDPOINT);
            case NONE ->
                seen.mode() == StackMode.OBSERVE
                        ? ObserveFlow.stays(seen, ObserveFlow.REFUSED, Actor.REQUESTER)
                        : afterLine(seen, now, refused, Actor.REQUESTER);
        };
    }

    private static FlowDecision<Step> awaiting(ControllerSnapshot seen, Instant now) {
        return seen.mode() == StackMode.OBSERVE
                ? ObserveFlow.replan(seen)
                : lost(seen).orElseGet(() -> afterLine(seen, now, "waiting for approvals", Actor.APPROVERS));
    }

    /**
     * What people voted on is not there any more: our branch went, or what the agent pushed did, and nobody could merge it.
     * The next round makes it again, or refuses it with what to do.
     */
    static Optional<FlowDecision<Step>> lost(ControllerSnapshot seen) {
        Optional<String> why = switch (seen.source()) {
            case SourceStatus.Unbuilt unbuilt -> Optional.of("the change's branch was deleted; creating it again");
            case SourceStatus.Refused refused ->
                refused.findings().stream().map(Objection::toString).findFirst();
            case SourceStatus.Built built -> Optional.empty();
            case SourceStatus.Moved moved -> Optional.empty();
        };
        return why.map(it -> decision(new Step.BeginPlanning(seen.round() + 1), it, Actor.HOLDPOINT));
    }

    private static FlowDecision<Step> rejected(ControllerSnapshot seen, Instant now) {
        return seen.mode() == StackMode.OBSERVE
                ? ObserveFlow.replan(seen)
                : afterLine(seen, now, "rejected by a reviewer", Actor.REQUESTER);
    }

    /** The next apply would outdate a new plan of the same edits again, so that plan waits for its turn. */
    private static FlowDecision<Step> afterLine(ControllerSnapshot seen, Instant now, String otherwise, Actor who) {
        boolean outdated = seen.source() instanceof SourceStatus.Moved moved
                ? moved.byBase()
                : seen.basis().stale().isPresent();
        if (!outdated || seen.replan().hasCome(now)) {
            return newRound(seen, otherwise, who);
        }
        String message = ReplanTurn.message(seen.replan().inLine());
        return who == Actor.REQUESTER
                ? decision(new Step.AwaitLine(), otherwise + "; " + message, who)
                        .on(seen.stage() == FlowPhase.REJECTED ? WaitReason.REJECTION : WaitReason.REVISION)
                : decision(new Step.AwaitLine(), message, Actor.HOLDPOINT)
                        .on(ReplanTurn.cause(
                                seen.replan().inLine(), seen.replan().ahead()));
    }

    /** A round ends when its inputs, its settings or its state change, and only then. */
    static FlowDecision<Step> newRound(ControllerSnapshot seen, String otherwise, Actor who) {
        if (seen.source() instanceof SourceStatus.Moved moved) {
            return decision(new Step.BeginPlanning(seen.round() + 1), moved.why(), Actor.HOLDPOINT);
        }
        if (seen.basis().stale().isPresent()) {
            return decision(
                    new Step.BeginPlanning(seen.round() + 1),
                    seen.basis().stale().get(),
                    Actor.HOLDPOINT);
        }
        return decision(new Step.Wait(), otherwise, who);
    }

    private static FlowDecision<Step> approved(ControllerSnapshot seen) {
        return switch (seen.apply()) {
            case ApplyRun.Starting starting -> starting(seen, starting);
            case ApplyRun.Requeuing(var stage) -> requeue(stage);
            case ApplyRun.Stuck stuck ->
                decision(
                        new Step.Wait(),
                        "the apply pod did not start in time; waiting for the attestor to record the result",
                        Actor.HOLDPOINT);
            case ApplyRun.Started started ->
                decision(new Step.Wait(), "the apply run is about to take the lock", Actor.HOLDPOINT);
            case ApplyRun.Idle idle ->
                decision(new Step.Wait(), "the apply pod has not taken the lock", Actor.HOLDPOINT);
            case ApplyRun.Unreachable unreachable -> decision(new Step.Wait(), unreachable.why(), Actor.PLATFORM);
            case ApplyRun.Overdue overdue ->
                decision(
                        new Step.Wait(),
                        "the apply run is past its time limit and still has the state lock",
                        Actor.HOLDPOINT);
            case ApplyRun.Finished finished ->
                decision(
                        new Step.Wait(),
                        "the apply run ended; waiting for the attestor to record the result",
                        Actor.HOLDPOINT);
            case ApplyRun.Leaving leaving ->
                decision(
                        new Step.Wait(),
                        "the apply run ended; waiting for the attestor to record the result",
                        Actor.HOLDPOINT);
            case ApplyRun.Gone gone ->
                decision(
                        new Step.Wait(),
                        "the apply run is gone; waiting for the attestor to record the result",
                        Actor.HOLDPOINT);
            case ApplyRun.NotStarted not -> seen.mode() == StackMode.OBSERVE ? ObserveFlow.replan(seen) : apply(seen);
        };
    }

    /** A pod would fail if it started after its apply window. While it waits for room, another pod can take its place. */
    private static FlowDecision<Step> starting(ControllerSnapshot seen, ApplyRun.Starting run) {
        boolean closed =
                seen.lane() instanceof QueuePosition.Busy busy && busy.cause().reason() == WaitReason.WINDOW;
        return run.lacksRoom() && closed
                ? requeue(ApplyRun.Requeuing.Stage.DUE)
                : decision(new Step.Wait(), "starting the apply pod", Actor.HOLDPOINT);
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

    private static FlowDecision<Step> apply(ControllerSnapshot seen) {
        Optional<FlowDecision<Step>> lost = lost(seen);
        if (lost.isPresent()) {
            return lost.get();
        }
        if (seen.basis().stale().isPresent() || seen.source() instanceof SourceStatus.Moved) {
            return newRound(seen, "", Actor.HOLDPOINT);
        }
        return switch (seen.lane()) {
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
