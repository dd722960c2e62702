package dev.holdpoint.runner.gate;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StopStatus;
import dev.holdpoint.core.apply.ApplyOrder;
import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.settings.ApplyPreconditions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The bounded waits and retries of an {@link OrderGate}, so that a short outage does not end an approved order. */
final class GateWaits {
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** A minute of pauses, besides what each try takes by itself. */
    private static final int TRIES = 240;

    /** With what they take: the lock may be held meanwhile, and each may wait for an answer that never comes. */
    private static final Duration LONGEST = Duration.ofMinutes(5);

    /** Ten seconds: an API server knows its roles by then. */
    private static final int REFUSALS = 40;

    /** The attestor names the pod only after reading the reviews again, and a forge's rate limit can last an hour. */
    private static final int FORGE_PATIENCE = 35;

    /** The first pause while the pod waits to be named. Each is a tenth longer than the one before, up to a second. */
    private static final Duration FIRST_POLL = Duration.ofMillis(40);

    private static final Duration LONGEST_POLL = Duration.ofSeconds(1);

    /** The attestor may die between its push and its note in the StackState, so Git is asked at some polls anyway. */
    private static final int POLLS_PER_FETCH = 10;

    private final Clock steady;
    private final AdmissionHealth admissionHealth;
    private final StateStore stateStore;
    private final GateDependencies parts;
    private final GateSubject subject;
    private final OrderObservation observation;

    GateWaits(
            Clock steady,
            AdmissionHealth admissionHealth,
            StateStore stateStore,
            GateDependencies parts,
            GateSubject subject,
            OrderObservation observation) {
        this.steady = steady;
        this.admissionHealth = admissionHealth;
        this.stateStore = stateStore;
        this.parts = parts;
        this.subject = subject;
        this.observation = observation;
    }

    /**
     * What does not answer is asked again: an outage of seconds must not end an order that people approved. Nor must a refusal: an
     * API server that was just started permits nothing until it has read its roles.
     */
    <T> T retry(Supplier<T> look) {
        Instant end = steady.instant().plus(LONGEST);
        int refused = 0;
        for (int left = TRIES;
                left > 1 && refused < REFUSALS && steady.instant().isBefore(end);
                left--) {
            try {
                return look.get();
            } catch (Unavailable | Stalled e) {
                refused += e instanceof Stalled ? 1 : 0;
                pause(PAUSE);
            }
        }
        return look.get();
    }

    /** Rules that are off come back, or the canary was only late: an order that people approved does not end at once. */
    Optional<String> awaitPreconditions(List<ChangePolicy> policies) {
        Optional<String> trouble = unmetPrecondition(policies);
        for (int left = TRIES; left > 1 && trouble.isPresent(); left--) {
            pause(PAUSE);
            trouble = unmetPrecondition(policies);
        }
        return trouble;
    }

    private Optional<String> unmetPrecondition(List<ChangePolicy> policies) {
        try {
            return ApplyPreconditions.seen(admissionHealth).problem(policies);
        } catch (Unavailable | Stalled e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * The attestor names the pod in the ledger when it exists; only then may it claim. Null when it never does. The attestor
     * notes each of its pushes in the StackState, which is cheaper to poll than Git.
     */
    ApplyOrder awaitIntent(ChangeContext context, Approval approval) {
        boolean readsForge = context.settings().hasForge();
        Duration limit = parts.intentLimit().multipliedBy(readsForge ? FORGE_PATIENCE : 1);
        Instant end = steady.instant().plus(limit);
        History history = context.history();
        Duration pause = FIRST_POLL;
        Stalled refused = null;
        for (int poll = 1;
                isPaused(history)
                        || (intent(history, approval).isEmpty()
                                && steady.instant().isBefore(end));
                poll++) {
            if (isPaused(history)) {
                end = steady.instant().plus(limit);
            }
            pause(pause);
            pause = Collections.min(List.of(pause.plus(pause.dividedBy(10)), LONGEST_POLL));
            try {
                Optional<Sha256> noted = stateStore.find(subject.stack()).flatMap(LedgerHeads::of);
                if (poll % POLLS_PER_FETCH == 0 || !noted.map(history::contains).orElse(true)) {
                    history = context.ledger().read(noted);
                    refused = null;
                }
                if ((isPaused(history)
                                || (readsForge && intent(history, approval).isEmpty()))
                        && hasEnded(observation.change())) {
                    return null;
                }
            } catch (Unavailable e) {
                // Asked again, as long as the attestor may take.
            } catch (Stalled e) {
                refused = e;
            }
        }
        if (refused != null) {
            throw refused;
        }
        return intent(history, approval)
                .flatMap(intent -> ApplyOrder.of(
                        approval,
                        context.settings().mode(),
                        intent.order(),
                        Optional.of(intent.pod()),
                        subject.podUid()))
                .orElse(null);
    }

    /** A pause can last longer than any other wait, and must not end an approved order. */
    private boolean isPaused(History history) {
        return new Interventions(history).pause(subject.stack()).isPresent();
    }

    /** The attestor names no pod once the pull request is closed, or the order has given way to another. */
    private static boolean hasEnded(InfrastructureChange change) {
        StopStatus stop = change.getStatus().stop;
        return Withdrawals.reason(change).isPresent()
                || (stop != null && stop.round.equals(change.getStatus().round))
                || change.getStatus().phase != Phase.Approved;
    }

    /** What the ledger says of this approval: the number of its order, and the pod that may claim it. */
    private record Intent(long order, String pod) {}

    private Optional<Intent> intent(History history, Approval approval) {
        return history.order(subject.uid(), subject.round(), approval.plan())
                .flatMap(order -> history.intent(subject.stack(), order).map(pod -> new Intent(order, pod)));
    }

    private void pause(Duration length) {
        try {
            parts.sleeper().sleep(length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for the attestor to release the apply", e);
        }
    }
}
