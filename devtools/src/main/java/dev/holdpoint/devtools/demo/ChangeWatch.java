package dev.holdpoint.devtools.demo;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.Kubeconfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Follows changes in the cluster, for a demo that must stop with an explanation when one does not go on. */
record ChangeWatch(Kube admin, KubernetesClient client, Show show) implements AutoCloseable {
    /** A fake AWS takes 80 s for a database alone. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    static ChangeWatch of(DemoSite site, Kube admin, Show show) {
        return new ChangeWatch(admin, Kubeconfig.client(site.cluster().adminKubeconfig()), show);
    }

    /** Not by kubectl: starting it for each poll would take a processor from the pods that the demo waits for. */
    Optional<ChangeStatus> status(String change) {
        return Optional.ofNullable(client.resources(InfrastructureChange.class)
                        .inNamespace("holdpoint-agents")
                        .withName(change)
                        .get())
                .map(InfrastructureChange::getStatus);
    }

    String phase(String change) {
        return status(change).map(status -> status.phase).map(Phase::name).orElse("");
    }

    String message(String change) {
        return status(change).map(status -> status.message).orElse("");
    }

    void awaitPhase(String change, String phase) {
        await(change, "come to " + phase, () -> phase(change).equals(phase), Set.of("Refused", "Failed"));
    }

    /** Until it is applied, merged, in the ledger and cleaned up. */
    void awaitEnd(String change) {
        awaitPhase(change, "Applied");
        Polling.until(
                PATIENCE,
                () -> message(change).equals("applied and merged")
                        && admin.status(change, ".nextActor").equals("nobody"));
    }

    /** @param hopeless the phases in which waiting has no point */
    void await(String change, String what, BooleanSupplier done, Set<String> hopeless) {
        Polling.until(PATIENCE, () -> done.getAsBoolean() || hopeless.contains(phase(change)));
        if (!done.getAsBoolean()) {
            show.typed("anybody", "kubectl get ichg " + change + " -o jsonpath='{.status}'", admin.status(change, ""));
            throw new IllegalStateException("the change " + change + " did not " + what + ": " + message(change));
        }
    }

    @Override
    public void close() {
        client.close();
    }

    /** One value of a stack's StackState; empty when it is not there. */
    String state(String stack, String path) {
        return admin.attempt("get", "sstate", "-n", "holdpoint-state", stack, "-o", "jsonpath={.status" + path + "}")
                .output()
                .strip();
    }
}
