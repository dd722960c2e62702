package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.SettingsProblem;
import dev.holdpoint.cli.folder.StateUse;
import dev.holdpoint.cli.folder.TeamRoles;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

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
        return ClusterObjects.all(client, InfrastructureStack.class);
    }

    /** The {@code terragrunt.env} of the stack that observes or writes back this state. */
    Map<String, String> unitEnvironment(StateBackend state) {
        return allStacks().stream()
                .map(InfrastructureStack::getSpec)
                .filter(it -> it.terragrunt != null && it.terragrunt.env != null)
                .filter(it -> StateUse.of(it)
                        .filter(use -> state.address().equals("s3 " + use.path()))
                        .isPresent())
                .flatMap(it -> it.terragrunt.env.stream())
                .collect(Collectors.toMap(it -> it.name, it -> it.value, (first, second) -> first));
    }

    ChangeRepository repository() {
        return named(ChangeRepository.class, stack().getSpec().repository);
    }

    ApproverRoster roster() {
        List<ApproverRoster> rosters = ClusterObjects.all(client, ApproverRoster.class);
        if (rosters.size() != 1) {
            throw UserError.stalled("the cluster has " + rosters.size() + " rosters; run `holdpoint doctor`");
        }
        return rosters.getFirst();
    }

    /** The first roster's fingerprint, which anchors the ledger. An admission policy pins the value. */
    static Sha256 rosterPin(KubernetesClient client) {
        return ClusterObjects.deployment(client, "operator")
                .flatMap(it -> Sha256.tryParse(ClusterObjects.variable(it, Installation.ROSTER_PIN)))
                .orElseThrow(
                        () -> UserError.stalled(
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
            throw UserError.stalled("version " + stack.getSpec().version + " of the stack " + name + " is not in force"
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
        return new Poller(POLL, limit).until(condition);
    }

    private <T extends HasMetadata> T named(Class<T> kind, String wanted) {
        return ClusterObjects.all(client, kind).stream()
                .filter(it -> it.getMetadata().getName().equals(wanted))
                .findFirst()
                .orElseThrow(() -> UserError.badInput(
                        "the cluster has no " + HasMetadata.getKind(kind) + " " + Sentences.visible(wanted)
                                + "; `kubectl get " + HasMetadata.getPlural(kind) + "` lists them"));
    }

    /** The team's own roles in the stacks that enforce, and in these. */
    TeamRoles teamRoles(Collection<String> names) {
        return new TeamRoles(allStacks().stream()
                .filter(it -> !it.getSpec().observes()
                        || names.contains(it.getMetadata().getName()))
                .collect(Collectors.toMap(it -> it.getMetadata().getName(), InfrastructureStack::getSpec)));
    }
}
