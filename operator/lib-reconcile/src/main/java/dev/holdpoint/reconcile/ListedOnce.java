package dev.holdpoint.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists each kind from the API server at its first use, and answers from that list afterwards. For one thread and one decision. */
public final class ListedOnce implements Lister {
    private final Lister source;
    private final Map<Class<?>, List<?>> listed = new HashMap<>();

    public ListedOnce(KubernetesClient client) {
        this.source = Lister.uncached(client);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        return (List<T>) listed.computeIfAbsent(kind, any -> source.list(kind));
    }

    @Override
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return list(kind).stream()
                .filter(it -> it.getMetadata().getName().equals(name))
                .findFirst();
    }
}
