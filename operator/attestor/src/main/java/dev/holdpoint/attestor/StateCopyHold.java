package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.attestor.copies.StateCopier;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Delays an order until the store has confirmed a locked copy of the stack's current state. The order binds that state, so
 * the copy is still the right one if the order waits.
 */
final class StateCopyHold implements ApplyHold {
    private static final Duration ANSWER_COUNTS = Duration.ofSeconds(30);
    private static final String WAITS = "approved, and not applied until the state is copied: ";

    private final StateCopier copier;
    private final Clock clock;
    private final BackgroundChecks<String, Subject, RuntimeException> copies;

    private record Subject(Sha256 settings, Optional<String> state) {}

    StateCopyHold(StateCopier copier, Executor background, Clock clock, Clock steady) {
        this.copier = copier;
        this.clock = clock;
        this.copies = new BackgroundChecks<>(background, steady, ANSWER_COUNTS);
    }

    @Override
    public Optional<Outcome> check(Rendered seen) {
        ChangeContext context = seen.context();
        ChangeRepository repository = context.settings().repository();
        if (repository.getSpec().stateCopies == null) {
            return Optional.empty();
        }
        String stack = context.stack();
        Optional<StateVersion> current =
                Optional.ofNullable(context.state().getStatus()).map(status -> status.current);
        Subject subject = new Subject(context.settings().digest(), current.map(version -> version.digest));
        return copies.ask(
                        stack,
                        subject,
                        () -> copy(repository, stack, current),
                        new Unavailable("the copy is in progress"))
                .map(this::outcome);
    }

    /** Each answer allows one order. Until then it is reused, because a later hold may be checked for hours. */
    @Override
    public PlanApproved withEvidence(Rendered seen, PlanApproved approved) {
        copies.forget(approved.place().stack());
        return approved;
    }

    private Optional<RuntimeException> copy(ChangeRepository repository, String stack, Optional<StateVersion> current) {
        try {
            copier.ensure(repository, stack, current);
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e);
        }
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
