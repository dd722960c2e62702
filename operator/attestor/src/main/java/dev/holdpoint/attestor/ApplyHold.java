package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Planned;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.attestor.AttestorObservation.Unrendered;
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
    Optional<Outcome> check(Rendered seen);

    /** The reason not to start the attestor's render run, which starts the plan's providers.  */
    default Optional<Outcome> beforeRender(Unrendered seen) {
        return Optional.empty();
    }

    /** Adds evidence to the ledger entry of the order, right after {@link #check} was met. */
    default PlanApproved withEvidence(Rendered seen, PlanApproved approved) {
        return approved;
    }

    /**
     * The reason not to let the apply pod start, because an order can wait long after it was numbered.
     * The pod gives up after some minutes, and the change then fails with nothing applied.
     */
    default Optional<Outcome> beforeRelease(Ordered seen) {
        return Optional.empty();
    }

    /** Updates this hold's part of the status, whenever the attestor writes the status of a change that has a plan. */
    default void report(Planned seen, ChangeStatus status) {}
}
