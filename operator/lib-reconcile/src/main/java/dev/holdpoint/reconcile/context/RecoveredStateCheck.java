package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.settings.Takeovers;
import java.util.Optional;

/**
 * Checks a stack's state against the recoveries in the ledger. The installer stores a recovered state without an order,
 * so it counts only if people signed its digest. Admission policy L2 enforces that with the attestor's word; this check
 * repeats it from the ledger, and recognizes such a state by the names of its Secrets.
 */
final class RecoveredStateCheck {

    private RecoveredStateCheck() {}

    /** Returns the reason why a recovery blocks plans and applies against this state, or empty if none does. */
    static Optional<String> problem(String stack, History history, StateView state) {
        if (state.lock()
                .filter(lock -> RecoveredStack.LOCK_HOLDER.equals(lock.holder))
                .isPresent()) {
            return Optional.of(unfinished(stack));
        }
        if (state.current().isEmpty()) {
            return Takeovers.signedStates(stack, history).isEmpty() ? Optional.empty() : Optional.of(unfinished(stack));
        }
        StateVersion now = state.current().get();
        if (!isRecovered(now)
                || Takeovers.signedStates(stack, history).stream()
                        .anyMatch(signed -> signed.digest.equals(now.digest)
                                && signed.serial.equals(now.serial)
                                && signed.lineage.equals(now.lineage))) {
            return Optional.empty();
        }
        return Optional.of("the state of " + stack + " (serial " + now.serial + ") was stored as a recovery, but the"
                + " ledger has no signed recovery with its digest. Find out who used the installer's identity; two people"
                + " can delete the StackState (docs/operate/two-person-operations.md)");
    }

    private static boolean isRecovered(StateVersion version) {
        return version.secrets != null
                && version.secrets.stream().anyMatch(name -> name.startsWith(RecoveredStack.SECRET_PREFIX));
    }

    private static String unfinished(String stack) {
        return "the recovery of the stack " + stack
                + " is not finished; run `holdpoint recover` (docs/operate/disaster-recovery.md)";
    }
}
