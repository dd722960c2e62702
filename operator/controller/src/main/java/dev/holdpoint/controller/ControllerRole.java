package dev.holdpoint.controller;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.flow.Flow;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.ImportStatus;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeStep;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Look;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleLookups;
import dev.holdpoint.reconcile.StatusOwner;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.commits.InlineBase;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.runs.RunRoles;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The controller's reconciler. It creates branches, plans, previews and merges. It cannot approve, take a lock or write
 * the ledger.
 */
final class ControllerRole implements Role {
    private static final Map<WaitReason, Duration> WHILE_BUSY =
            Map.of(WaitReason.CAPACITY, RequeueIntervals.IN_GROUP, WaitReason.WINDOW, RequeueIntervals.BEHIND);

    private final RoleLookups lookups;
    private final ControllerObserver observer;
    private final ControllerPerformer performer;
    private final StatusWriter reporter;
    private final Successions successions;
    private final PlanTurns turns;
    private final Clock clock;

    ControllerRole(
            RoleLookups lookups,
            ControllerObserver observer,
            ControllerPerformer performer,
            StatusWriter reporter,
            Successions successions,
            PlanTurns turns,
            Clock clock) {
        this.turns = turns;
        this.lookups = lookups;
        this.observer = observer;
        this.performer = performer;
        this.reporter = reporter;
        this.successions = successions;
        this.clock = clock;
    }

    @Override
    public String name() {
        return RunRoles.OPERATOR;
    }

    @Override
    public Look look(InfrastructureChange change) {
        if (CommonFactsObserver.phase(change) == FlowPhase.NEW || WarmPoolRefill.needsRoom(change)) {
            return Look.AFRESH;
        }
        successions.note(change);
        ControllerObservation seen = observer.observe(change, lookups.cached());
        FlowDecision<Step> decision = Flow.decide(seen.snapshot(), clock.instant());
        if (!(decision.step() instanceof Step.Waiting step) || turns.costsPlace(change, seen.snapshot(), step)) {
            return Look.AFRESH;
        }
        Outcome outcome = ControllerPerformer.waiting(step, seen, clock.instant());
        turns.observed(change, seen.snapshot());
        turns.stepped(change, seen.snapshot(), step, outcome);
        Duration delay = again(seen.snapshot(), step, outcome);
        return edit(change, seen, decision, outcome)
                .map(edit -> reporter.waits(change, outcome.after(decision), edit, delay))
                .orElseGet(() -> Look.waits(delay));
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        try {
            return Changes.listingOnce(() -> step(change));
        } catch (RuntimeException e) {
            turns.failed(change);
            throw e;
        }
    }

    private Duration step(InfrastructureChange change) {
        successions.note(change);
        ControllerObservation seen = observer.observe(change, lookups.fresh());
        Instant now = clock.instant();
        FlowDecision<Step> decision = Flow.decide(seen.snapshot(), now);
        turns.observed(change, seen.snapshot());
        Outcome outcome = performer.perform(decision.step(), seen);
        turns.stepped(change, seen.snapshot(), decision.step(), outcome);
        boolean written = edit(change, seen, decision, outcome)
                .map(edit -> reporter.report(change, outcome.after(decision), edit))
                .orElse(false);
        if (outcome.until().isPresent()) {
            return RequeueIntervals.until(outcome.until().get(), now);
        }
        return written && decision.step() instanceof Step.FollowMembers
                ? RequeueIntervals.AT_ONCE
                : again(seen.snapshot(), decision.step(), outcome);
    }

    /** Empty if the status is not the controller's to write. */
    private Optional<Consumer<ChangeStatus>> edit(
            InfrastructureChange change, ControllerObservation seen, FlowDecision<Step> decision, Outcome outcome) {
        CommonFacts facts = seen.snapshot().change();
        ApplyRun apply =
                seen.snapshot() instanceof ControllerSnapshot.ApplyStarted it ? it.run() : new ApplyRun.NotStarted();
        // The step after JoinQueue reports the place in the queue.
        if (decision.step() instanceof Step.JoinQueue
                || (outcome.edit().isEmpty() && StatusOwner.of(facts.phase(), apply) != StatusOwner.CONTROLLER)) {
            return Optional.empty();
        }
        return Optional.of(status -> {
            if (InlineBase.isUnrecorded(change) && !facts.phase().isEnd()) {
                status.baseCommit = InlineBase.of(change).or(seen::baseHead).orElse(null);
            }
            revision(status, seen);
            if (!(decision.step() instanceof Step.AwaitLine)) {
                status.outdatedSince = null;
            }
            branch(status, change, seen);

            if (!facts.phase().isEnd()) {
                status.observed = (facts.observes() && apply instanceof ApplyRun.NotStarted) ? true : null;
            }
            status.queue = turns.status(change).orElse(null);
            status.obstacle = decision.obstacle().map(Phases::obstacle).orElse(null);
            if (decision.step() instanceof Step.StartPlan || decision.step() instanceof Step.AwaitPermission) {
                status.permission = seen.planning()
                        .orElseThrow()
                        .gate()
                        .get()
                        .map(gate -> gate.status(Optional.ofNullable(status.permission), clock.instant()))
                        .orElse(null);
            }
            previousRound(status, change, decision);
            timings(status, seen, decision.step(), outcome);
            if (seen.snapshot() instanceof ControllerSnapshot.Ended ended) {
                ended(status, seen.context().orElseThrow(), ended);
            }
            outcome.edit().ifPresent(edit -> edit.accept(status));
        });
    }

    /** Other edits lose the change's place in the line, so that pushing cannot block a stack. */
    private void revision(ChangeStatus status, ControllerObservation seen) {
        boolean pushed = status.branch != null
                && seen.verifiedBranch()
                        .flatMap(ChangeBranch.Standing::sourceCommit)
                        .filter(commit -> !commit.equals(status.branch.sourceCommit))
                        .isPresent();
        boolean edited = seen.round()
                .filter(it -> it.branch().source() instanceof SourceStatus.Moved moved && !moved.byBase())
                .isPresent();
        if (pushed || edited) {
            status.line = null;
        }
        if (pushed || (seen.snapshot().change().draft() == DraftState.MARKED_READY && status.revisedAt == null)) {
            status.revisedAt = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        }
    }

    /** The steps that end without a new phase. */
    private void timings(ChangeStatus status, ControllerObservation seen, Step step, Outcome outcome) {
        Optional<Run> plan = seen.snapshot() instanceof ControllerSnapshot.Planning it
                ? Optional.of(it.runs().plan())
                : seen.snapshot() instanceof ControllerSnapshot.Preparing it ? it.plan() : Optional.empty();
        // The write after an early start is lost if the pull request's reconciler wrote first.
        if ((step instanceof Step.StartPlan && outcome.trouble().isEmpty())
                || plan.filter(run -> !(run instanceof Run.NotStarted)).isPresent()) {
            ChangeStep.PREPARE.ended(status, clock.instant());
        }
        if (plan.filter(Run.Delivered.class::isInstance).isPresent()) {
            ChangeStep.PLAN.ended(status, clock.instant());
        }
        if (seen.rendered().isPresent()) {
            ChangeStep.REVIEW.ended(status, clock.instant());
        }
    }

    private void previousRound(ChangeStatus status, InfrastructureChange change, FlowDecision<Step> decision) {
        if (decision.step() instanceof Step.Accept) {
            successions.predecessor(change).ifPresent(older -> PreviousRounds.supersedes(status, older));
        } else if (decision.step() instanceof Step.BeginPlanning(var round)
                && round > status.round
                && CommonFactsObserver.draft(change) == DraftState.NONE) {
            PreviousRounds.roundEnds(status, decision.because());
        }
    }

    private void ended(ChangeStatus status, ChangeContext context, ControllerSnapshot.Ended seen) {
        boolean merged = seen.change().phase() == FlowPhase.APPLIED && seen.merged();
        // A change of an earlier release has no timings, and gets none at its end.
        if (merged && status.timings != null) {
            ChangeStep.MERGE.ended(status, clock.instant());
        }
        // With the merge commit in the status, rule D8 lets the change be deleted.
        if (merged && seen.recorded() && status.outcome != null && status.outcome.merged == null) {
            OnBase.mergedAs(context).ifPresent(commit -> status.outcome.merged = commit);
        }
        // The condition tells retention that nobody needs the change's plans any more.
        if (seen.recorded() && !seen.applyPodRunning()) {
            status.diff = null;
            ChangeConditions.recorded(status, context.change().getMetadata().getGeneration(), clock.instant());
        }
    }

    private static void branch(ChangeStatus status, InfrastructureChange change, ControllerObservation seen) {
        seen.verifiedBranch().ifPresent(verified -> {
            BranchStatus branch = new BranchStatus();
            branch.name = RefNames.branch(ChangeIds.of(change));
            branch.base = verified.base();
            branch.changeCommit = verified.changeCommit();
            branch.previewCommit = verified.head().equals(verified.changeCommit()) ? null : verified.head();
            branch.sourceCommit = verified.sourceCommit().orElse(null);
            status.branch = branch;
            if (status.pullRequest == null || status.pullRequest.url == null) {
                status.reviewAt = branch.name;
            }
        });
    }

    /** When to look at it again, after what was seen and done. */
    static Duration again(ControllerSnapshot seen, Step step, Outcome outcome) {
        if (outcome.trouble().isPresent()) {
            return RequeueIntervals.AGAIN;
        }
        // A tag, the plan queue, or an update of status.pullRequest or of a related change, ends these waits early.
        if (step instanceof Step.AwaitPermission
                || step instanceof Step.AwaitTurn
                || step instanceof Step.FollowMembers) {
            return RequeueIntervals.IDLE;
        }
        if (step instanceof Step.AwaitPullRequest
                || step instanceof Step.AwaitLine
                || step instanceof Step.AwaitGroup) {
            return RequeueIntervals.BEHIND;
        }
        if (!(step instanceof Step.Wait)) {
            return step instanceof Step.StartRender || step instanceof Step.StartApply
                    ? RequeueIntervals.RUNNING
                    : RequeueIntervals.AT_ONCE;
        }
        return switch (seen) {
            case ControllerSnapshot.Planning it -> planning(it);
            case ControllerSnapshot.Approved it ->
                it.applyQueue() instanceof QueuePosition.Busy busy
                        ? WHILE_BUSY.getOrDefault(busy.cause().reason(), RequeueIntervals.QUEUED)
                        : RequeueIntervals.RUNNING;
            case ControllerSnapshot.Ended it
            when it.recorded() -> it.cleaned() ? RequeueIntervals.OVER : RequeueIntervals.QUEUED;
            case ControllerSnapshot it -> interval(it.change().phase());
        };
    }

    private static Duration interval(FlowPhase phase) {
        return switch (phase) {
            case NEW, PENDING, OPEN -> RequeueIntervals.QUEUED;
            case PLANNING, APPROVED, APPLYING -> RequeueIntervals.RUNNING;
            case REFUSED, AWAITING_APPROVAL, REJECTED, REVIEWED, DRAFTED -> RequeueIntervals.IDLE;
            // The ledger entry that records the end wakes the change.
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED -> RequeueIntervals.IDLE;
        };
    }

    private static Duration planning(ControllerSnapshot.Planning seen) {
        if (isBehind(seen)) {
            // An import that is refused, or starts to wait for a person, wakes no other change.
            return seen.stateImport() instanceof ImportStatus.Running
                    ? RequeueIntervals.QUEUED
                    : RequeueIntervals.BEHIND;
        }
        if (seen.runs().plan() instanceof Run.Resting || seen.runs().render() instanceof Run.Resting) {
            // Settings that are signed wake it.
            return RequeueIntervals.IDLE;
        }
        return RequeueIntervals.RUNNING;
    }

    /** Whether the plan waits for another apply of the stack, or for the import of its state. */
    private static boolean isBehind(ControllerSnapshot.Planning seen) {
        boolean none =
                seen.runs().plan() instanceof Run.NotStarted || seen.runs().plan() instanceof Run.Vanished;
        return none
                && (seen.stackQueue() instanceof QueuePosition.Busy
                        || !(seen.stateImport() instanceof ImportStatus.NotNeeded));
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        FlowPhase stage = CommonFactsObserver.phase(change);
        if (stage != FlowPhase.NEW && StatusOwner.ofTrouble(stage) == StatusOwner.CONTROLLER) {
            reporter.trouble(change, why, administrator);
        }
    }
}
