package dev.holdpoint.cli.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Stacks with local states, on an API server where each new import gets a scripted status. */
public final class ImportCluster {
    private final KubeServer kube;
    private final Path checkout;

    /** By stack. Any other import awaits approval. */
    final Map<String, Phase> phases = new ConcurrentHashMap<>();

    public ImportCluster(KubeServer kube, Path checkout) {
        this.kube = kube;
        this.checkout = checkout;
        kube.client().resource("""
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: operator, namespace: holdpoint-system}
    spec: {template: {spec: {containers: [{env: [{name: %s}]}]}}}
    """.formatted(Installation.STATES_KEY)).create();
        kube.whenCreated(this::created);
    }

    private ObjectNode created(ObjectNode object) {
        if (object.path("kind").asText().equals("SelfSubjectReview")) {
            object.putObject("status").putObject("userInfo").put("username", "cleo");
        } else if (object.at("/spec/source/state/secrets/0").asText().equals("not-uploaded-yet")) {
            // This server stores a dry run too.
            object.withObject("/metadata").put("name", "dry-" + UUID.randomUUID());
            object.withObject("/spec/source").remove("state");
        } else if (object.path("kind").asText().equals("InfrastructureChange")) {
            Phase phase = phases.getOrDefault(object.at("/spec/stacks/0").asText(), Phase.AwaitingApproval);
            object.putObject("status")
                    .put("phase", phase.name())
                    .putObject("plan")
                    .put("required", 2)
                    .put("digest", "a".repeat(64));
        }
        return object;
    }

    public InfrastructureStack stack(String name, Consumer<StackSpec> edit) throws IOException {
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName(name);
        stack.setSpec(new StackSpec());
        stack.getSpec().repository = "infra";
        stack.getSpec().existingState = "local " + name + ".tfstate";
        edit.accept(stack.getSpec());
        StackState state = new StackState();
        state.getMetadata().setName(name);
        state.getMetadata().setNamespace(Namespaces.STATE);
        kube.client().resource(state).create();
        Files.writeString(file(name), state(name));
        return kube.client().resource(stack).create();
    }

    public Path file(String stack) {
        return checkout.resolve(stack + ".tfstate");
    }

    static String state(String stack) {
        return StateFileTest.STATE.replace("0f6d3c1e", stack);
    }

    void store(String stack) {
        StackState state = new StateClient(kube.client()).stackState(stack).orElseThrow();
        state.setStatus(new StackStateStatus());
        state.getStatus().current = new StateVersion();
        kube.client().resource(state).updateStatus();
    }

    List<InfrastructureChange> imports() {
        return kube
                .client()
                .resources(InfrastructureChange.class)
                .inNamespace(Namespaces.AGENTS)
                .list()
                .getItems()
                .stream()
                .filter(it -> it.getSpec().source.state != null)
                .toList();
    }
}
