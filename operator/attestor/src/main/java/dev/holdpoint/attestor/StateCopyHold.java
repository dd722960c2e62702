package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.attestor.copies.StateCopier;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Delays an order until the store has confirmed a locked copy of the stack's current state. The order binds that state, so
 * the copy is still the right one if the order waits.
 */
final class StateCopyHold implements ApplyHold {
    /** A check delays the ledger's next push, so it waits no longer than this for the store. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Duration ANSWER_COUNTS = Duration.ofSeconds(30);
    private static final String WAITS = "approved, and not applied until the state is copied: ";

    private final StateCopier copier;
    private final Executor background;
    private final Clock clock;
    private final Clock steady;

    /** By stack. */
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    private record Answer(Optional<RuntimeException> failure, Instant at) {}

    /** @param earlier the failure before this attempt; it stays in the status while a store hangs */
    private record Attempt(String subject, CompletableFuture<Answer> answer, Optional<RuntimeException> earlier) {}

    StateCopyHold(StateCopier copier, Executor background, Clock clock, Clock steady) {
        this.copier = copier;
        this.background = background;
        this.clock = clock;
        this.steady = steady;
    }

    @Override
    public Optional<Outcome> check(AttestorObservation seen) {
        ChangeContext context = seen.context().orElseThrow();
        ChangeRepository repository = context.settings().repository();
        if (repository.getSpec().stateCopies == null) {
            return Optional.empty();
        }
        String stack = context.stack();
        Optional<StateVersion> current =
                Optional.ofNullable(context.state().getStatus()).map(status -> status.current);
        String subject = context.settings().digest() + " "
                + current.map(version -> version.digest).orElse("");
        Optional<Attempt> known = Optional.ofNullable(attempts.get(stack))
                .filter(it -> it.subject().equals(subject));
        Attempt attempt = known.filter(this::isUsable)
                .orElseGet(() -> start(
                        subject,
                        known.flatMap(StateCopyHold::failure),
                        () -> copier.ensure(repository, stack, current)));
        attempts.put(stack, attempt);
        if (!attempt.answer().isDone()) {
            return Optional.of(attempt.earlier().map(this::outcome).orElseGet(() -> waits("the copy is in progress")));
        }
        Optional<RuntimeException> failure = attempt.answer().join().failure();
        if (failure.isPresent()) {
            attempts.put(
                    stack,
                    new Attempt(subject, CompletableFuture.completedFuture(new Answer(failure, Instant.MIN)), failure));
        }
        return failure.map(this::outcome);
    }

    /** Each answer allows one order. Until then it is reused, because a later hold may be checked for hours. */
    @Override
    public PlanApproved withEvidence(AttestorObservation seen, PlanApproved approved) {
        attempts.remove(approved.place().stack());
        return approved;
    }

    private boolean isUsable(Attempt attempt) {
        return !attempt.answer().isDone()
                || (!attempt.answer().isCompletedExceptionally()
                        && steady.instant()
                                .isBefore(attempt.answer().join().at().plus(ANSWER_COUNTS)));
    }

    private static Optional<RuntimeException> failure(Attempt finished) {
        return finished.answer().isCompletedExceptionally()
                ? Optional.empty()
                : finished.answer().join().failure();
    }

    private Attempt start(String subject, Optional<RuntimeException> earlier, Runnable copy) {
        CompletableFuture<Answer> answer = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        copy.run();
                        return new Answer(Optional.empty(), steady.instant());
                    } catch (RuntimeException e) {
                        return new Answer(Optional.of(e), steady.instant());
                    }
                },
                background);
        answer.copy()
                .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return new Attempt(subject, answer, earlier);
    }

    private Outcome outcome(RuntimeException failure) {
        if (failure instanceof Unavailable || failure instanceof KubernetesClientException) {
            return waits(failure.getMessage());
        }
        if (failure instanceof Stalled) {
            return Outcome.stalled(WaitReason.STATE_COPY, WAITS + failure.getMessage());
        }
        throw failure;
    }

    private Outcome waits(String why) {
        return Outcome.waits(WaitReason.STATE_COPY, WAITS + why, clock.instant());
    }
}
