package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The requests of {@code state import}, {@code state pull} and {@code output}, made with the user's own credentials. */
public final class StateClient implements AutoCloseable {
    private final KubernetesClient client;

    public StateClient(KubernetesClient client) {
        this.client = client;
    }

    /** The user name that the API server sees. */
    public String user() {
        return KubeFailure.of(
                "ask the API server for your user name",
                () -> client.resource(new SelfSubjectReview())
                        .create()
                        .getStatus()
                        .getUserInfo()
                        .getUsername());
    }

    /** Empty when the stack is not installed. */
    public Optional<StackState> stackState(String stack) {
        return Optional.ofNullable(KubeFailure.of(
                "read the StackState " + stack,
                () -> client.resources(StackState.class)
                        .inNamespace(Namespaces.STATE)
                        .withName(stack)
                        .get()));
    }

    /**
     * The public key that this installation encrypts states to; empty when it does not encrypt them. An admission policy pins
     * the value in the operator's Deployment.
     */
    public String statesKey() {
        Deployment operator = KubeFailure.of(
                "read the public key for states from the Deployment operator",
                () -> client.apps()
                        .deployments()
                        .inNamespace(Namespaces.SYSTEM)
                        .withName("operator")
                        .get());
        return Optional.ofNullable(operator).stream()
                .flatMap(found -> found.getSpec().getTemplate().getSpec().getContainers().stream())
                .flatMap(container -> container.getEnv().stream())
                .filter(variable -> variable.getName().equals(Installation.STATES_KEY))
                .map(variable -> Objects.requireNonNullElse(variable.getValue(), ""))
                .findFirst()
                .orElseThrow(() -> new Stalled("there is no Deployment operator with " + Installation.STATES_KEY
                        + " in " + Namespaces.SYSTEM + "; is Holdpoint installed on this cluster?"));
    }

    /** The private keys for states as PEM; empty when they are in a KMS or the user may not read them. */
    public Optional<String> privateStatesKeys() {
        try {
            Secret keys = client.secrets()
                    .inNamespace(Namespaces.SYSTEM)
                    .withName("operator-signing")
                    .get();
            return Optional.ofNullable(keys)
                    .map(Secret::getData)
                    .map(data -> data.get("states"))
                    .map(pem -> new String(Base64.getDecoder().decode(pem), StandardCharsets.UTF_8));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw KubeFailure.of("read the Secret operator-signing", e);
        }
    }

    /** The beginning of a version as it is stored, which tells whether and to which key it is encrypted. */
    public byte[] firstPart(StateVersion version) {
        return new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/state").read(version.secrets.subList(0, 1));
    }

    /** The state, verified by its digest. */
    public byte[] state(StateVersion version, Cipher cipher) {
        return new StateBytes(client, cipher).load(version);
    }

    /** See {@link PublishedOutputs#find}. */
    public Optional<byte[]> outputs(String stack, StateVersion version, String readerKey, Cipher cipher) {
        return new PublishedOutputs(client).find(stack, version, readerKey, cipher);
    }

    /** See {@link StateUploads#store}. */
    public StateSource upload(String stack, byte[] state, Cipher cipher) {
        return new StateUploads(client, cipher).store(stack, state);
    }

    /** Runs validation and admission, and stores nothing. */
    public void dryRun(InfrastructureChange change) {
        KubeFailure.of(
                "create the change", () -> client.resource(change).dryRun().create());
    }

    /** The change as stored. */
    public InfrastructureChange create(InfrastructureChange change) {
        return KubeFailure.of("create the change", () -> client.resource(change).create());
    }

    /** Empty when there is none of this name. */
    public Optional<InfrastructureChange> change(String namespace, String name) {
        return Optional.ofNullable(KubeFailure.of(
                "read the change " + new ChangeId(namespace, name),
                () -> client.resources(InfrastructureChange.class)
                        .inNamespace(namespace)
                        .withName(name)
                        .get()));
    }

    @Override
    public void close() {
        client.close();
    }

    /** The StackStates of all stacks. */
    public List<StackState> stackStates() {
        return KubeFailure.of(
                "list the StackStates",
                () -> client.resources(StackState.class)
                        .inNamespace(Namespaces.STATE)
                        .list()
                        .getItems());
    }
}
