package dev.holdpoint.app.reconcile.controller;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.app.derive.RoundDerivation;
import dev.holdpoint.app.reconcile.Cadence;
import dev.holdpoint.app.reconcile.Conditions;
import dev.holdpoint.app.reconcile.Outcome;
import dev.holdpoint.app.reconcile.Phases;
import dev.holdpoint.app.reconcile.Reporter;
import dev.holdpoint.app.reconcile.Role;
import dev.holdpoint.app.reconcile.Speaker;
import dev.holdpoint.app.reconcile.runs.RunRoles;
import dev.holdpoint.app.reconcile.scene.OnBase;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.Decision;
import dev.holdpoint.core.flow.Flow;
import dev.holdpoint.core.flow.Lane;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.Snapshot;
import dev.holdpoint.core.flow.Stage;
import dev.holdpoint.core.flow.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The controller: it makes branches, plans, previews and merges, and can approve, lock and record nothing. */
final class ControllerRole implements Role {
    private final ControllerObserver observer;
    private final ControllerPerformer performer;
    private final Reporter reporter;
    private final Successions successions;
    private final Clock clock;

    ControllerRole(
            ControllerObserver observer,
            ControllerPerformer performer,
            Reporter reporter,
            Successions successions,
            Clock clock) {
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
    public Duration pass(InfrastructureChange change) {
        successions.note(change);
        ControllerSeen seen = observer.observe(change);
        Instant now = clock.instant();
        Decision<Step> decision = Flow.decide(seen.snapshot(), now);
        Optional<Decision<Step>> waiting =
                seen.scene().flatMap(scene -> PullRequestWait.before(decision, seen.snapshot(), scene));
        if (waiting.isPresent()) {
            // The update of status.pullRequest wakes the change.
            report(change, seen, waiting.get(), Outcome.DONE);
            return Cadence.BEHIND;
        }
        Outcome outcome = performer.perform(decision.step(), seen);
        report(change, seen, decision, outcome);
        return again(seen.snapshot(), decision.step(), outcome, now);
    }

    private boolean report(InfrastructureChange change, ControllerSeen seen, Decision<Step> decision, Outcome outcome) {
        Snapshot now = seen.snapshot();
        if (outcome.edit().isEmpty() && Speaker.of(now.stage(), now.apply()) != Speaker.CONTROLLER) {
            return false;
        }
        String message = outcome.trouble().orElse(decision.because());
        Actor next = outcome.trouble().isPresent() ? Actor.PLATFORM : decision.next();
        return reporter.report(change, next, message, status -> {
            branch(status, change, seen);
            merged(status, seen);
            if (isOver(seen.snapshot())) {
                Conditions.recorded(status, change.getMetadata().getGeneration(), clock.instant());
            }
            outcome.edit().ifPresent(edit -> edit.accept(status));
        });
    }

    /** From here on rule D8 lets the change be deleted: it is in the ledger, and its stack waits for it no more. */
    private static void merged(ChangeStatus status, ControllerSeen seen) {
        Snapshot now = seen.snapshot();
        if (now.stage() == Stage.APPLIED && now.merged() && now.recorded() && status.outcome != null) {
            seen.scene()
                    .filter(scene -> status.outcome.merged == null)
                    .flatMap(OnBase::mergedAs)
                    .ifPresent(commit -> status.outcome.merged = commit);
        }
    }

    /** From here on nobody needs its plans: its end stands in the ledger, and no apply of it works any more. */
    private static boolean isOver(Snapshot seen) {
        return seen.stage().isEnd() && seen.recorded() && seen.apply() instanceof ApplyRun.NotStarted;
    }

    private static void branch(ChangeStatus status, InfrastructureChange change, ControllerSeen seen) {
        seen.branch().standing().ifPresent(standing -> {
            BranchStatus branch = new BranchStatus();
            branch.name = RoundDerivation.branch(change);
            branch.base = standing.base();
            branch.changeCommit = standing.changeCommit();
            branch.previewCommit = standing.head().equals(standing.changeCommit()) ? null : standing.head();
            branch.sourceCommit = standing.sourceCommit().orElse(null);
            status.branch = branch;
            if (status.pullRequest == null || status.pullRequest.url == null) {
                status.reviewAt = branch.name;
            }
        });
    }

    /** When to look at it again, after what was seen and done. */
    static Duration again(Snapshot seen, Step step, Outcome outcome, Instant now) {
        if (outcome.trouble().isPresent()) {
            return Cadence.AGAIN;
        }
        if (!(step instanceof Step.Wait)) {
            return step instanceof Step.StartRender
                    ? Cadence.RUNNING
                    : step instanceof Step.StartApply ? Cadence.STARTING : Cadence.AT_ONCE;
        }
        return switch (seen.stage()) {
            case PLANNING -> planning(seen, now);
            case APPLYING -> Cadence.RUNNING;
            case APPROVED -> seen.lane() instanceof Lane.Busy ? Cadence.QUEUED : Cadence.STARTING;
            // The entry that records it wakes it.
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED ->
                !seen.recorded() ? Cadence.IDLE : seen.cleaned() ? Cadence.OVER : Cadence.QUEUED;
            case NEW, PENDING, OPEN -> Cadence.QUEUED;
            case REFUSED, AWAITING_APPROVAL, REJECTED -> Cadence.IDLE;
        };
    }

    private static Duration planning(Snapshot seen, Instant now) {
        if (isBehind(seen)) {
            return Cadence.BEHIND;
        }
        if (seen.plan() instanceof Run.Resting || seen.render() instanceof Run.Resting) {
            // Settings that are signed wake it.
            return Cadence.IDLE;
        }
        return seen.plan() instanceof Run.Queued queued ? Cadence.queued(queued.since(), now) : Cadence.RUNNING;
    }

    /** No run works for it, because another order of its stack does. */
    private static boolean isBehind(Snapshot seen) {
        boolean none = seen.plan() instanceof Run.NotStarted || seen.plan() instanceof Run.Vanished;
        return none && seen.lane() instanceof Lane.Busy;
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        Stage stage = Phases.stage(change.getStatus() == null ? null : change.getStatus().phase);
        if (stage != Stage.NEW && Speaker.ofTrouble(stage) == Speaker.CONTROLLER) {
            reporter.report(change, administrator ? Actor.PLATFORM : Actor.HOLDPOINT, why, status -> {});
        }
    }
}
