package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pause;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.SettingsProblem;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Installation;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The stack of a cutover in the cluster. Every method reads anew.
 *
 * @param limit how long a wait for the cluster may take
 */
record ClusterStack(KubernetesClient client, String name, Duration limit) {
    private static final Duration POLL = Duration.ofMillis(500);

    InfrastructureStack stack() {
        return named(InfrastructureStack.class, name);
    }

    List<InfrastructureStack> allStacks() {
        return all(InfrastructureStack.class);
    }

    ChangeRepository repository() {
        return named(ChangeRepository.class, stack().getSpec().repository);
    }

    ApproverRoster roster() {
        List<ApproverRoster> rosters = all(ApproverRoster.class);
        if (rosters.size() != 1) {
            throw new UserError(Exit.STALLED, "the cluster has " + rosters.size() + " rosters; run `holdpoint doctor`");
        }
        return rosters.getFirst();
    }

    /** The first roster's fingerprint, which anchors the ledger. An admission policy pins the value. */
    Sha256 rosterPin() {
        Deployment operator = KubeFailure.of(
                "read the Deployment operator",
                () -> client.apps()
                        .deployments()
                        .inNamespace(Namespaces.SYSTEM)
                        .withName("operator")
                        .get());
        return Stream.ofNullable(operator)
                .flatMap(it -> it.getSpec().getTemplate().getSpec().getContainers().stream())
                .flatMap(container -> container.getEnv().stream())
                .filter(variable -> variable.getName().equals(Installation.ROSTER_PIN))
                .flatMap(variable -> Sha256.tryParse(String.valueOf(variable.getValue())).stream())
                .findFirst()
                .orElseThrow(
                        () -> new UserError(
                                Exit.STALLED,
                                "Holdpoint is not installed on this cluster: it has no Deployment operator with a roster's fingerprint."));
    }

    StateClient states() {
        return new StateClient(client);
    }

    /** The state that Holdpoint stores for the stack. */
    Optional<StateVersion> stored() {
        return Optional.ofNullable(ClusterOptions.stack(states(), name).getStatus())
                .map(status -> status.current);
    }

    /** Waits until the version in the cluster is in force. */
    void awaitInForce() {
        if (!await(this::isInForce)) {
            InfrastructureStack stack = stack();
            throw new UserError(
                    Exit.STALLED,
                    "version " + stack.getSpec().version + " of the stack " + name + " is not in force"
                            + SettingsProblem.of(stack)
                                    .map(it -> ": " + Sentences.visible(it.message()) + "\n     → "
                                            + it.cause().remedy())
                                    .orElse(""));
        }
    }

    private boolean isInForce() {
        InfrastructureStack stack = stack();
        return stack.getStatus() != null && stack.getSpec().version.equals(stack.getStatus().inForce);
    }

    /** False at the time limit. */
    boolean await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start >= limit.toNanos()) {
                return false;
            }
            Pause.of(POLL);
        }
        return true;
    }

    private <T extends HasMetadata> List<T> all(Class<T> kind) {
        return KubeFailure.of(
                "list the " + HasMetadata.getPlural(kind),
                () -> client.resources(kind).list().getItems());
    }

    private <T extends HasMetadata> T named(Class<T> kind, String wanted) {
        return all(kind).stream()
                .filter(it -> it.getMetadata().getName().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        "the cluster has no " + HasMetadata.getKind(kind) + " " + Sentences.visible(wanted)
                                + "; `kubectl get " + HasMetadata.getPlural(kind) + "` lists them"));
    }
}
