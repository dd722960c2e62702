package dev.holdpoint.core.flow;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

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

    private static final String NEW_CHANGE = "open a new change that names this one in spec.supersedes";

    static final String EXPIRED = "expired: it was not approved and applied in time";

    private Flow() {}

    /** Decides the one next step. */
    public static FlowDecision<Step> decide(ControllerSnapshot seen, Instant now) {
        return switch (seen.stage()) {
            case NEW -> decision(new Step.Accept(), "accepted", Actor.HOLDPOINT);
            case PENDING -> early(seen, now, pending(seen));
            case OPEN -> early(seen, now, open(seen));
            case PLANNING -> early(seen, now, planning(seen));
            case REFUSED -> early(seen, now, refused(seen));
            case AWAITING_APPROVAL -> early(seen, now, awaiting(seen));
            case REJECTED -> early(seen, now, rejected(seen));
            case APPROVED -> early(seen, now, approved(seen));
            case APPLYING -> decision(new Step.Wait(), "the apply run holds the lock", Actor.HOLDPOINT);
            case APPLIED -> EndFlow.applied(seen);
            case FAILED, WITHDRAWN, SUPERSEDED, EXPIRED -> EndFlow.ended(seen);
        };
    }

    /**
     * Withdrawal, supersession, expiry and settings that are not in force come before everything else, as long as no
     * run has the order. The run of an order stops by itself when it sees a withdrawal before its engine starts; when it
     * is gone and never claimed the order, the change is withdrawn after all.
     */
    private static FlowDecision<Step> early(ControllerSnapshot seen, Instant now, FlowDecision<Step> otherwise) {
        boolean started = !(seen.apply() instanceof ApplyRun.NotStarted);
        if (seen.withdrawal().isPresent() && (!started || isGoneUnclaimed(seen.apply()))) {
            return decision(
                    new Step.End(FlowPhase.WITHDRAWN),
                    "withdrawn: " + seen.withdrawal().get(),
                    Actor.NOBODY);
        }
        if (started) {
            return otherwise;
        }
        if (seen.supersededBy().isPresent()) {
            return decision(
                    new Step.End(FlowPhase.SUPERSEDED),
                    "superseded by " + seen.supersededBy().get(),
                    Actor.NOBODY);
        }
        if (seen.expires().isPresent() && !now.isBefore(seen.expires().get())) {
            return decision(new Step.End(FlowPhase.EXPIRED), EXPIRED, Actor.NOBODY);
        }
        return switch (seen.settings()) {
            case SettingsStanding.InForce in -> otherwise;
            case SettingsStanding.NotInForce not -> decision(new Step.Wait(), not.why(), not.next());
        };
    }

    private static boolean isGoneUnclaimed(ApplyRun apply) {
        return apply instanceof ApplyRun.Gone gone && gone.claim() == ApplyRun.Gone.Claim.NONE;
    }

    private static FlowDecision<Step> pending(ControllerSnapshot seen) {
        return switch (seen.source()) {
            case SourceStatus.Unbuilt unbuilt ->
                decision(new Step.BuildBranch(), "creating the change's branch", Actor.HOLDPOINT);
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

    private static FlowDecision<Step> planning(ControllerSnapshot seen) {
        if (seen.rejected()) {
            return decision(
                    new Step.BeginPlanning(seen.round() + 1),
                    "the rejection was overruled; a new round begins",
                    Actor.HOLDPOINT);
        }
        if (seen.source() instanceof SourceStatus.Refused refused) {
            return refuse(refused.findings());
        }
        if (seen.source() instanceof SourceStatus.Moved moved) {
            // What is being planned are the edits from before: what comes of it would be said of these.
            return seen.plan() instanceof Run.NotStarted
                    ? decision(new Step.BuildBranch(), moved.why(), Actor.HOLDPOINT)
                    : newRound(seen, "", Actor.HOLDPOINT);
        }
        if (seen.source() instanceof SourceStatus.Unbuilt) {
            return decision(
                    new Step.BuildBranch(), "the change's branch was deleted; creating it again", Actor.HOLDPOINT);
        }
        if (seen.basis().stale().isPresent()) {
            // Judged beside the state and the settings of now, an honest plan of those before looks forged.
            return newRound(seen, "", Actor.HOLDPOINT);
        }
        return switch (seen.plan()) {
            case Run.Delivered delivered -> rendering(seen);
            case Run.NotStarted not ->
                behind(seen, decision(new Step.StartPlan(not.nextAttempt()), "starting the plan run", Actor.HOLDPOINT));
            case Run.Queued queued -> queued("the plan run", queued);
            case Run.Running running -> beside(seen);
            case Run.Rejected rejected -> refuse(rejected.diagnostics(), corrected(seen));
            case Run.Vanished vanished ->
                isUnplannable(vanished)
                        ? refuse(vanished.said(), correctedOrLater(seen))
                        : behind(seen, again(vanished, new Step.StartPlan(vanished.attempt() + 1), "the plan run"));
            case Run.Resting resting -> resting("the plan run", resting);
            case Run.Stalled stalled -> stalled("the plan run", stalled);
        };
    }

    /**
     * What is being applied, or is applied and not in Git yet, is missing in this change's files: its plan would destroy it,
     * and be refused for that. Nobody could apply that plan anyway.
     */
    private static FlowDecision<Step> behind(ControllerSnapshot seen, FlowDecision<Step> otherwise) {
        return otherwise.step() instanceof Step.StartPlan && seen.lane() instanceof QueuePosition.Busy busy
                ? decision(new Step.Wait(), "planned as soon as the stack is free: " + busy.why(), Actor.HOLDPOINT)
                : otherwise;
    }

    /**
     * Starting a pod takes longer than most plans: the render pod starts beside the plan pod and waits for the plan. Slow
     * plans must not fill the place that others' renders need, so only few wait; the others start after their plan. Beside a
     * plan pod that has no node yet none starts: it would hold the room that the plan waits for.
     */
    private static FlowDecision<Step> beside(ControllerSnapshot seen) {
        boolean few = seen.rendersBefore() < MAX_WAITING_RENDERS;
        return few && seen.render() instanceof Run.NotStarted not
                ? decision(new Step.StartRender(not.nextAttempt()), "the plan run is in progress", Actor.HOLDPOINT)
                : decision(new Step.Wait(), "the plan run is in progress", Actor.HOLDPOINT);
    }

    private static FlowDecision<Step> rendering(ControllerSnapshot seen) {
        return switch (seen.render()) {
            case Run.Delivered delivered -> previewing(seen);
            case Run.NotStarted not ->
                decision(new Step.StartRender(not.nextAttempt()), "starting the render run", Actor.HOLDPOINT);
            case Run.Queued queued -> queued("the render run", queued);
            case Run.Running running -> decision(new Step.Wait(), "the render run is in progress", Actor.HOLDPOINT);
            case Run.Rejected rejected -> refuse(rejected.diagnostics(), corrected(seen));
            case Run.Vanished vanished ->
                again(vanished, new Step.StartRender(vanished.attempt() + 1), "the render run");
            case Run.Resting resting -> resting("the render run", resting);
            case Run.Stalled stalled -> stalled("the render run", stalled);
        };
    }

    /** It counts as being started until the cluster has looked for a node: most find one in a moment. */
    private static FlowDecision<Step> queued(String what, Run.Queued run) {
        String because = run.why().isEmpty() ? "starting " + what : what + " waits for a node: " + run.why();
        return decision(new Step.Wait(), because, Actor.HOLDPOINT);
    }

    private static FlowDecision<Step> resting(String what, Run.Resting run) {
        return decision(new Step.Wait(), what + " " + run.words(), Actor.PLATFORM);
    }

    private static FlowDecision<Step> stalled(String what, Run.Stalled run) {
        return decision(new Step.Wait(), what + " cannot work: " + run.why(), Actor.PLATFORM);
    }

    private static FlowDecision<Step> previewing(ControllerSnapshot seen) {
        if (seen.judgement() instanceof Judgement.None) {
            return decision(new Step.Wait(), "the plan has no verdict yet", Actor.HOLDPOINT);
        }
        // Its review would ask people for what nobody may give.
        if (!seen.previewed() && !(seen.judgement() instanceof Judgement.HeldElsewhere)) {
            return decision(new Step.PublishPreview(), "publishing the review", Actor.HOLDPOINT);
        }
        return switch (seen.judgement()) {
            case Judgement.None none -> decision(new Step.Wait(), "the plan has no verdict yet", Actor.HOLDPOINT);
            case Judgement.Refused refused ->
                decision(
                        new Step.Refuse(List.of()),
                        "refused by " + refused.findings() + (refused.findings() == 1 ? " rule" : " rules"),
                        Actor.REQUESTER);
            case Judgement.HeldElsewhere held -> refuse(held.findings());
            case Judgement.Asks asks ->
                decision(new Step.MarkAwaitingApproval(), "the plan is ready for review", Actor.APPROVERS);
        };
    }

    /**
     * The engine says the same again and again. No time is let pass in between: providers wait and ask again themselves
     * before they give up, a login is new with each pod, and a mistake in the configuration shall not take minutes.
     */
    private static boolean isUnplannable(Run.Vanished run) {
        return run.failures() >= MAX_ATTEMPTS && !run.said().isEmpty();
    }

    private static FlowDecision<Step> again(Run.Vanished run, Step next, String what) {
        return decision(next, what + " delivered nothing (" + run.why() + ") and is tried again", Actor.HOLDPOINT);
    }

    /** The attestor finds a refusal by the round that stands in the status, so no other begins before it is recorded. */
    private static FlowDecision<Step> refused(ControllerSnapshot seen) {
        if (seen.unrecordedRefusal()) {
            return decision(new Step.Wait(), "refused; waiting for the attestor to record it", Actor.HOLDPOINT);
        }
        if (seen.source() instanceof SourceStatus.Unbuilt) {
            return decision(new Step.BeginPlanning(seen.round() + 1), "the edits have changed", Actor.HOLDPOINT);
        }
        String better = seen.fixed() ? NEW_CHANGE : "push a corrected version";
        return newRound(seen, "refused; " + better + ", or withdraw", Actor.REQUESTER);
    }

    private static FlowDecision<Step> awaiting(ControllerSnapshot seen) {
        return lost(seen).orElseGet(() -> newRound(seen, "waiting for approvals", Actor.APPROVERS));
    }

    /**
     * What people voted on is not there any more: our branch went, or what the agent pushed did, and nobody could merge it.
     * The next round makes it again, or refuses it with what to do.
     */
    private static Optional<FlowDecision<Step>> lost(ControllerSnapshot seen) {
        Optional<String> why = switch (seen.source()) {
            case SourceStatus.Unbuilt unbuilt -> Optional.of("the change's branch was deleted; creating it again");
            case SourceStatus.Refused refused ->
                refused.findings().stream().map(Objection::toString).findFirst();
            case SourceStatus.Built built -> Optional.empty();
            case SourceStatus.Moved moved -> Optional.empty();
        };
        return why.map(it -> decision(new Step.BeginPlanning(seen.round() + 1), it, Actor.HOLDPOINT));
    }

    private static FlowDecision<Step> rejected(ControllerSnapshot seen) {
        return newRound(seen, "rejected by a reviewer", Actor.REQUESTER);
    }

    /** A round ends when its inputs, its settings or its state change, and only then. */
    private static FlowDecision<Step> newRound(ControllerSnapshot seen, String otherwise, Actor who) {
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
            case ApplyRun.Starting starting -> decision(new Step.Wait(), "starting the apply pod", Actor.HOLDPOINT);
            case ApplyRun.Stuck stuck ->
                decision(
                        new Step.Wait(),
                        "the apply pod did not start in time; waiting for the attestor to record the result",
                        Actor.HOLDPOINT);
            case ApplyRun.Started started ->
                decision(new Step.Wait(), "the apply run is about to take the lock", Actor.HOLDPOINT);
            case ApplyRun.Idle idle ->
                decision(new Step.Wait(), "the apply pod has not taken the lock", Actor.HOLDPOINT);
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
            case ApplyRun.NotStarted not -> apply(seen);
        };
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
            case QueuePosition.Clear clear ->
                decision(new Step.StartApply(), "approved; starting the apply run", Actor.HOLDPOINT);
            case QueuePosition.Busy busy -> decision(new Step.Wait(), busy.why(), Actor.HOLDPOINT);
        };
    }

    private static String corrected(ControllerSnapshot seen) {
        return "Correct the configuration and " + (seen.fixed() ? NEW_CHANGE : "push it again") + ".";
    }

    /** The same edits, pushed once more, begin no round. */
    private static String correctedOrLater(ControllerSnapshot seen) {
        String tried = "It was planned " + MAX_ATTEMPTS + " times. ";
        return seen.fixed()
                ? tried + "Correct the configuration, or wait until the provider's API responds; then " + NEW_CHANGE
                        + "."
                : tried + "Correct the configuration and push it again, or wait until the provider's API responds;"
                        + " then, for the same edits, " + NEW_CHANGE + ".";
    }

    /** What the engine said, with what this requester can do about it. */
    private static FlowDecision<Step> refuse(List<Objection> said, String remedy) {
        return refuse(said.stream()
                .map(one -> new Objection(one.rule(), one.where(), one.saw(), remedy))
                .toList());
    }

    private static FlowDecision<Step> refuse(List<Objection> findings) {
        return decision(
                new Step.Refuse(findings),
                findings.isEmpty() ? "refused" : findings.getFirst().toString(),
                Actor.REQUESTER);
    }

    private static FlowDecision<Step> decision(Step step, String because, Actor next) {
        return new FlowDecision<>(step, because, next);
    }

    /** How a change that has ended came to its end, in one sentence. */
    public static String outcome(ControllerSnapshot ended) {
        return EndFlow.end(ended);
    }
}
