package dev.holdpoint.e2e.demo;

import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Follows changes in the cluster, for a demo that must stop with an explanation when one does not go on. */
record ChangeWatch(Kube admin, Show show) {
    /** A fake AWS takes 80 s for a database alone. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    String phase(String change) {
        return admin.status(change, ".phase");
    }

    void awaitPhase(String change, String phase) {
        await(change, "come to " + phase, () -> phase(change).equals(phase), Set.of("Refused", "Failed"));
    }

    /** Until it is applied, merged, in the ledger and cleaned up. */
    void awaitEnd(String change) {
        awaitPhase(change, "Applied");
        Polling.until(
                PATIENCE,
                () -> admin.status(change, ".message").equals("applied and merged")
                        && admin.status(change, ".nextActor").equals("nobody"));
    }

    /** @param hopeless the phases in which waiting has no point */
    void await(String change, String what, BooleanSupplier done, Set<String> hopeless) {
        Polling.until(PATIENCE, () -> done.getAsBoolean() || hopeless.contains(phase(change)));
        if (!done.getAsBoolean()) {
            show.typed("anybody", "kubectl get ichg " + change + " -o jsonpath='{.status}'", admin.status(change, ""));
            throw new IllegalStateException(
                    "the change " + change + " did not " + what + ": " + admin.status(change, ".message"));
        }
    }

    /** One value of a stack's StackState; empty when it is not there. */
    String state(String stack, String path) {
        return admin.attempt("get", "sstate", "-n", "holdpoint-state", stack, "-o", "jsonpath={.status" + path + "}")
                .output()
                .strip();
    }
}
