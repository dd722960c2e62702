package dev.holdpoint.attestor;

import dev.holdpoint.reconcile.Outcome;
import java.util.Optional;

/**
 * A condition that an approved plan must meet before the attestor numbers its order. A check runs while its change has
 * the ledger's turn, so slow work belongs in the background.
 */
@FunctionalInterface
interface ApplyHold {
    /** The reason to wait, or empty when the order may be numbered. */
    Optional<Outcome> check(AttestorObservation seen);
}
