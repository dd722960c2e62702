package dev.holdpoint.attestor;

import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.attestor.backend.BackendKeeper;
import dev.holdpoint.core.backend.BackendFlow.Work;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.BackendHistory;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Delays an order until the stack's backend has the current state and Holdpoint's lock. Before the pod is released, the lock must
 * also warn that the object may be behind. While the backend is lost, only a take-in passes.
 */
final class BackendHold implements ApplyHold {
    private static final Duration ANSWER_COUNTS = Duration.ofSeconds(15);
    private static final Duration RECHECK = Duration.ofSeconds(30);
    private static final String WAITS = "approved, and held by the state backend. ";
    private static final BackendStatus READING =
            new BackendStatus(BackendStatus.Reason.APPLYING, "Its lock and its state are being checked");

    private final BackendKeeper keeper;
    private final Clock clock;
    private final BackgroundChecks<Question, Subject, BackendStatus> checks;

    /** By kind of work, so that a held apply does not discard the answer for the take-in behind it. */
    private record Question(String stack, Class<? extends Work> kind, boolean release) {}

    private record Subject(
            Sha256 settings, Optional<String> state, boolean lost, Work work, Optional<Long> releasing) {}

    BackendHold(BackendKeeper keeper, Executor background, Clock clock, Clock steady) {
        this.keeper = keeper;
        this.clock = clock;
        this.checks = new BackgroundChecks<>(background, steady, ANSWER_COUNTS);
    }

    @Override
    public Optional<Outcome> check(Rendered seen) {
        return ask(seen.context(), Optional.empty());
    }

    @Override
    public Optional<Outcome> beforeRelease(Ordered seen) {
        return ask(seen.context(), Optional.of(seen.snapshot().order()));
    }

    private Optional<Outcome> ask(ChangeContext context, Optional<Long> releasing) {
        if (context.settings().stack().getSpec().backend == null) {
            return Optional.empty();
        }
        String stack = context.stack();
        Work work = work(ChangeOperation.of(context.change()));
        Subject subject = new Subject(
                context.settings().digest(),
                new StateView(context.state()).current().map(it -> it.digest),
                new BackendHistory(context.history().proven()).isLost(stack),
                work,
                releasing);
        return checks.ask(
                        new Question(stack, work.getClass(), releasing.isPresent()),
                        subject,
                        () -> keeper.keep(stack, Optional.of(context.history()), releasing)
                                .blocks(work),
                        READING)
                .map(this::outcome);
    }

    private static Work work(ChangeOperation operation) {
        return switch (operation) {
            case ChangeOperation.Apply() -> new Work.Apply();
            case ChangeOperation.Import imported -> new Work.Import();
            case ChangeOperation.Restore restore ->
                restore.from().takesIn() ? new Work.TakeIn(Sha256.tryParse(restore.from().object)) : new Work.Apply();
        };
    }

    private Outcome outcome(BackendStatus status) {
        String why = WAITS + status.message();
        if (status.reason() == BackendStatus.Reason.APPLYING || status.reason() == BackendStatus.Reason.UNAVAILABLE) {
            return Outcome.waits(WaitReason.BACKEND, why, clock.instant());
        }
        WaitCause cause = WaitReason.BACKEND.cause();
        return Outcome.awaits(
                new Hold(
                        why,
                        Actor.PLATFORM,
                        status.command().map(cause::endedBy).orElse(cause)),
                clock.instant().plus(RECHECK));
    }
}
