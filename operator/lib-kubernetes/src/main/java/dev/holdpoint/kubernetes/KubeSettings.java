package dev.holdpoint.kubernetes;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.SettingsSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Settings as the API server has them at this moment. */
public final class KubeSettings implements SettingsSource {
    private final KubernetesClient client;

    /** Kubernetes 1.30 cannot select custom resources by a field. */
    private volatile boolean selectsByStack = true;

    public KubeSettings(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public Optional<InfrastructureStack> stack(String name) {
        return named(InfrastructureStack.class, name);
    }

    @Override
    public Optional<ChangeRepository> repository(String name) {
        return named(ChangeRepository.class, name);
    }

    @Override
    public Optional<ChangePolicy> policy(String name) {
        return named(ChangePolicy.class, name);
    }

    @Override
    public List<DeletionGuard> guards(String stack) {
        return selected(stack).orElseGet(() -> all(DeletionGuard.class)).stream()
                .filter(guard -> guard.getSpec().stack.equals(stack))
                .sorted(Comparator.comparing(guard -> guard.getMetadata().getName()))
                .toList();
    }

    /** Empty if the API server cannot select them, so that all must be listed. */
    private Optional<List<DeletionGuard>> selected(String stack) {
        try {
            return selectsByStack
                    ? Optional.of(client.resources(DeletionGuard.class)
                            .withField("spec.stack", stack)
                            .list()
                            .getItems())
                    : Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_BAD_REQUEST) {
                throw KubeFailure.of("list DeletionGuard objects", e);
            }
            selectsByStack = false;
            return Optional.empty();
        }
    }

    @Override
    public List<ApproverRoster> rosters() {
        return all(ApproverRoster.class);
    }

    private <T extends HasMetadata> Optional<T> named(Class<T> kind, String name) {
        return KubeFailure.of(
                "read " + kind.getSimpleName() + " " + name,
                () -> Optional.ofNullable(client.resources(kind).withName(name).get()));
    }

    private <T extends HasMetadata> List<T> all(Class<T> kind) {
        return KubeFailure.of(
                "list " + kind.getSimpleName() + " objects",
                () -> client.resources(kind).list().getItems());
    }
}
