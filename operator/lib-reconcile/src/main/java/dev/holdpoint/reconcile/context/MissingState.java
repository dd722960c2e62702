package dev.holdpoint.reconcile.context;

import dev.holdpoint.core.ledger.History;

/** Decides whether a stack without a StackState is new, or has lost its state. */
public final class MissingState {
    private MissingState() {}

    /**
     * Whether an empty StackState is safe. After the first approved plan it is not: an apply may have stored a state
     * whose end never reached the ledger, and an empty object would also get in the way of a restore.
     */
    public static boolean mayBeCreated(String stack, History history) {
        return history.lastOrder(stack) == 0;
    }

    /** Why a signed stack has no StackState, and what to do. */
    public static String why(String stack, History history) {
        if (mayBeCreated(stack, history)) {
            return "the stack " + stack + " has no StackState yet; the attestor creates it. If this lasts, see the"
                    + " stack's Events and the attestor's log";
        }
        return "the stack " + stack + " has no StackState, and the ledger has approved plans for it, so none is"
                + " created. On a new cluster, run `holdpoint recover` (docs/operate/disaster-recovery.md). Restore the StackState and its"
                + " Secrets from a backup"
                + (history.lastState(stack).isPresent()
                        ? ", or give a new stack another name"
                        : "; if no apply ever stored a state, have the installer apply manifests/stack/stack.yaml");
    }
}
