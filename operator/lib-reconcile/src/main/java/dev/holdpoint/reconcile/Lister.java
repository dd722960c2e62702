package dev.holdpoint.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Optional;

/**
 * Reads settings objects and StackStates for periodic tasks, and plans too for a {@link Look}. The answer may come from an informer, so it may be slightly old and
 * must not be modified. A step must read from the API server instead.
 */
public interface Lister {
    /** Namespace of all StackStates and plans. */
    String STATES = "holdpoint-state";

    /** All objects of a kind, ordered by name. */
    <T extends HasMetadata> List<T> list(Class<T> kind);

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String name);

    /** Sends a request for each call. */
    static Lister uncached(KubernetesClient client) {
        return new Lister() {
            @Override
            public <T extends HasMetadata> List<T> list(Class<T> kind) {
                return resources(client, kind).list().getItems();
            }

            @Override
            public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
                return Optional.ofNullable(
                        resources(client, kind).withName(name).get());
            }
        };
    }

    /** Where the objects of a kind are. */
    static <T extends HasMetadata> NonNamespaceOperation<T, KubernetesResourceList<T>, Resource<T>> resources(
            KubernetesClient client, Class<T> kind) {
        return Namespaced.class.isAssignableFrom(kind)
                ? client.resources(kind).inNamespace(STATES)
                : client.resources(kind);
    }
}
