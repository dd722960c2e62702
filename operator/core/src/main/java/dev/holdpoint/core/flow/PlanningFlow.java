package dev.holdpoint.core.flow;

import static dev.holdpoint.core.flow.Flow.MAX_ATTEMPTS;
import static dev.holdpoint.core.flow.Flow.MAX_WAITING_RENDERS;
import static dev.holdpoint.core.flow.Flow.buildBranch;
import static dev.holdpoint.core.flow.Flow.decision;
import static dev.holdpoint.core.flow.Flow.nextRound;
import static dev.holdpoint.core.flow.Flow.refuse;
import static dev.holdpoint.core.flow.Flow.waitFor;

import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.flow.ControllerSnapshot.Planning;
import java.util.List;
import java.util.Optional;

/** The part of {@link Flow} for the phase Planning: the plan run, the render run, and publishing the verdict. */
final class PlanningFlow {
    private static final String TAKE_IN_WITHOUT_PLAN =
            "If the base branch cannot plan this state, for example because it lacks a provider configuration that was added"
                    + " outside, run `holdpoint state restore` again with `--skip-plan`. The take-in then has tier critical.";

    private PlanningFlow() {}

    static FlowDecision<Step> decide(Planning seen) {
        Optional<Hold> members = seen.split().members().get();
        if (members.isPresent()) {
            return members.get().decision(new Step.FollowMembers());
        }
        if (seen.split().reported() && !rebuildsBranch(seen)) {
            return decision(new Step.Unsplit(), "no longer planned for several stacks", Actor.HOLDPOINT);
        }
        FlowDecision<Step> decision = alone(seen);
        // The comment shows either a round's review or the findings that left it without one.
        return (seen.review().reported() || seen.change().draft() == DraftState.MARKED_READY)
                        && decision.step() instanceof Step.Refuse(var findings)
                        && !findings.isEmpty()
                ? nextRound(seen, decision.because())
                : decision;
    }

    /** The affected stacks are unknown until the branch has the current edits. */
    private static boolean rebuildsBranch(Planning seen) {
        return !seen.overruled()
                && (seen.source() instanceof SourceStatus.Unbuilt
                        || (seen.source() instanceof SourceStatus.Moved
                                && seen.runs().plan() instanceof Run.NotStarted));
    }

    private static FlowDecision<Step> alone(Planning seen) {
        if (seen.overruled()) {
            return nextRound(seen, "the rejection was overruled; a new round begins");
        }
        return switch (seen.source()) {
            case SourceStatus.Refused refused -> refuse(refused.findings());
            // A plan that has started is of the earlier edits, and must not be shown for these.
            case SourceStatus.Moved(var why, var byBase) ->
                rebuildsBranch(seen) ? buildBranch(why) : nextRound(seen, why);
            case SourceStatus.Unbuilt unbuilt -> buildBranch(Flow.BRANCH_DELETED);
            // Compared with a newer state or newer settings, an honest plan would look forged.
            case SourceStatus.Built built -> Flow.outdated(seen).orElseGet(() -> planning(seen));
        };
    }

    private static FlowDecision<Step> planning(Planning seen) {
        return switch (seen.runs().plan()) {
            case Run.Delivered delivered -> rendering(seen);
            case Run.NotStarted not ->
                behind(seen, decision(new Step.StartPlan(not.nextAttempt()), "starting the plan run", Actor.HOLDPOINT));
            case Run.Queued queued -> queued("the plan run", WaitReason.PLAN_POD, queued);
            case Run.Running running -> beside(seen);
            case Run.Rejected rejected -> refuseWith(rejected.diagnostics(), corrected(seen));
            case Run.Vanished vanished ->
                isUnplannable(vanished)
                        ? refuseWith(vanished.said(), correctedOrLater(seen))
                        : behind(seen, again(vanished, new Step.StartPlan(vanished.attempt() + 1), "the plan run"));
            case Run.Resting resting -> resting("the plan run", resting);
            case Run.Stalled stalled -> stalled("the plan run", stalled);
        };
    }

    /**
     * What is being applied, or is applied and not in Git yet, is missing in this change's files: its plan would destroy it,
     * and be refused for that. Nobody could apply that plan anyway.
     */
    private static FlowDecision<Step> behind(Planning seen, FlowDecision<Step> otherwise) {
        return seen.stackQueue() instanceof QueuePosition.Busy busy
                ? busy.waiting("planned as soon as the stack is free: ")
                : afterImport(seen, otherwise);
    }

    private static FlowDecision<Step> afterImport(Planning seen, FlowDecision<Step> plan) {
        return switch (seen.stateImport()) {
            case ImportStatus.NotNeeded none ->
                seen.missingPermission()
                        .get()
                        .map(hold -> hold.<Step>decision(new Step.AwaitPermission()))
                        .orElse(plan);
            case ImportStatus.Running(var change) ->
                decision(
                                new Step.Wait(),
                                "planned as soon as " + change + " has imported the stack's state",
                                Actor.HOLDPOINT)
                        .on(WaitReason.STATE_IMPORT.cause().behind(change));
            case ImportStatus.Waiting(var change) ->
                decision(
                                new Step.Wait(),
                                "planned as soon as the stack's state is imported. The import waits for a person; see `holdpoint status "
                                        + change + "`",
                                Actor.PLATFORM)
                        .on(WaitReason.STATE_IMPORT.cause().behind(change));
            case ImportStatus.Missing(var stack, var location, var command) ->
                decision(
                                new Step.Wait(),
                                "not planned yet: the state of " + stack + " (" + location
                                        + ") is not imported, so a plan would create its resources again."
                                        + " A person imports it from the repository's root with `" + command
                                        + "`, and this change is then planned automatically."
                                        + " If that state is empty, remove spec.existingState from the stack's settings and sign them again.",
                                Actor.PLATFORM)
                        .on(WaitReason.STATE_IMPORT.cause().endedBy(command));
        };
    }

    /**
     * Starting a pod takes longer than most plans: the render pod starts beside the plan pod and waits for the plan. Slow
     * plans must not fill the place that others' renders need, so only few wait; the others start after their plan. Beside a
     * plan pod that has no node yet none starts: it would hold the room that the plan waits for.
     */
    private static FlowDecision<Step> beside(Planning seen) {
        return seen.runs().render() instanceof Run.NotStarted not
                        && seen.runs().rendersBefore().get() < MAX_WAITING_RENDERS
                ? decision(new Step.StartRender(not.nextAttempt()), "the plan run is in progress", Actor.HOLDPOINT)
                : waitFor("the plan run is in progress");
    }

    private static FlowDecision<Step> rendering(Planning seen) {
        return switch (seen.runs().render()) {
            case Run.Delivered delivered -> previewing(seen);
            case Run.NotStarted not ->
                decision(new Step.StartRender(not.nextAttempt()), "starting the render run", Actor.HOLDPOINT);
            case Run.Queued queued -> queued("the render run", WaitReason.RENDER_POD, queued);
            case Run.Running running -> waitFor("the render run is in progress");
            case Run.Rejected rejected -> refuseWith(rejected.diagnostics(), corrected(seen));
            case Run.Vanished vanished ->
                again(vanished, new Step.StartRender(vanished.attempt() + 1), "the render run");
            case Run.Resting resting -> resting("the render run", resting);
            case Run.Stalled stalled -> stalled("the render run", stalled);
        };
    }

    private static FlowDecision<Step> queued(String what, WaitReason pod, Run.Queued run) {
        return run.waiting(new Step.Wait(), pod, what, "starting " + what);
    }

    private static FlowDecision<Step> resting(String what, Run.Resting run) {
        return decision(new Step.Wait(), what + " " + run.words(), Actor.PLATFORM);
    }

    private static FlowDecision<Step> stalled(String what, Run.Stalled run) {
        return decision(new Step.Wait(), what + " cannot work: " + run.why(), Actor.PLATFORM);
    }

    private static FlowDecision<Step> previewing(Planning seen) {
        boolean unpublished = !seen.review().published();
        return switch (seen.review().judgement()) {
            case Judgement.None none -> waitFor("the plan has no verdict yet");
            // Its review is not published, because it would ask for approvals that nobody may give.
            case Judgement.HeldElsewhere held -> refuse(held.findings());
            case Judgement.Refused refused when unpublished -> publish(seen.review());
            case Judgement.Refused refused ->
                decision(
                        new Step.Refuse(List.of()),
                        "refused by " + refused.findings() + (refused.findings() == 1 ? " rule" : " rules"),
                        Actor.REQUESTER);
            case Judgement.Asks asks when unpublished -> publish(seen.review());
            case Judgement.Asks asks
            when seen.change().draft() == DraftState.DRAFT ->
                decision(new Step.MarkDrafted(), DraftFlow.DRAFTED, Actor.REQUESTER)
                        .on(WaitReason.DRAFT);
            case Judgement.Asks asks
            when seen.change().observes() -> decision(new Step.MarkReviewed(), ObserveFlow.REVIEWED, Actor.NOBODY);
            case Judgement.Asks asks ->
                decision(new Step.MarkAwaitingApproval(), "the plan is ready for review", Actor.APPROVERS);
        };
    }

    /** Publishing puts the shared edits on a branch, and another stack may not be allowed to run them. */
    private static FlowDecision<Step> publish(ControllerSnapshot.Review review) {
        List<String> unplanned = review.unplannedMembers().get();
        if (unplanned.isEmpty()) {
            // The comment of a group waits for all of its plans, so it gains nothing from an early report.
            boolean early = review.hasPullRequest() && !review.reported() && !review.grouped();
            Step step = early ? new Step.ReportPlan() : new Step.PublishPreview();
            return decision(step, "publishing the review", Actor.HOLDPOINT);
        }
        String stacks = unplanned.size() > GroupFlow.MOST_NAMED ? "the other stacks" : String.join(", ", unplanned);
        return decision(new Step.AwaitGroup(), "planned; the review follows the plans of " + stacks, Actor.HOLDPOINT)
                .on(WaitReason.GROUP);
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

    private static String corrected(Planning seen) {
        return seen.change().requested() == Requested.STATE_TAKE_IN
                ? TAKE_IN_WITHOUT_PLAN
                : "Correct the configuration and " + seen.change().requested().revise() + ".";
    }

    /** The same edits, pushed once more, begin no round. */
    private static String correctedOrLater(Planning seen) {
        if (seen.change().requested() == Requested.STATE_TAKE_IN) {
            return TAKE_IN_WITHOUT_PLAN;
        }
        return "It was planned " + MAX_ATTEMPTS + " times. If the provider's API was unavailable, "
                + seen.change().requested().planAgain()
                + ". If the error is in the configuration, correct it. If the provider can no longer read a resource, replace its block with a `removed` block that has `destroy = false`, and "
                + seen.change().requested().planWithoutRefresh() + " (docs/changes/remove-move-and-repair.md).";
    }

    /** What the engine said, with what this requester can do about it. */
    private static FlowDecision<Step> refuseWith(List<Objection> said, String remedy) {
        return refuse(said.stream()
                .map(one -> new Objection(one.rule(), one.where(), one.saw(), remedy))
                .toList());
    }
}
