package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.reconcile.Outcome;
import java.util.Optional;

/**
 * A condition that an approved plan must meet before the attestor numbers its order. A check delays
 * the ledger's next push, so slow work belongs in the background.
 */
@FunctionalInterface
interface ApplyHold {
    /** The reason to wait, or empty when the order may be numbered. */
    Optional<Outcome> check(AttestorObservation seen);

    /** The reason not to start the attestor's render run, which starts the plan's providers. The observation has no preview. */
    default Optional<Outcome> beforeRender(AttestorObservation seen) {
        return Optional.empty();
    }

    /** Adds evidence to the ledger entry of the order, right after {@link #check} was met. */
    default PlanApproved withEvidence(AttestorObservation seen, PlanApproved approved) {
        return approved;
    }

    /**
     * The reason not to let the apply pod start, because an order can wait long after it was numbered. The observation has no
     * preview. The pod gives up after some minutes, and the change then fails with nothing applied.
     */
    default Optional<Outcome> beforeRelease(AttestorObservation seen) {
        return Optional.empty();
    }

    /** Updates this hold's part of the status, in every reconcile in which the attestor writes the status. */
    default void report(AttestorObservation seen, ChangeStatus status) {}
}
