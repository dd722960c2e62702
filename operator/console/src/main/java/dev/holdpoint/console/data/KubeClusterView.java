package dev.holdpoint.console.data;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Keeps the console's view current with one watch per kind. */
public final class KubeClusterView implements ClusterView, AutoCloseable {
    /** A page of the largest changes must fit in the heap. */
    private static final long PAGE = 50;

    private final KubernetesClient client;
    private final ChangeRowStore rows = new ChangeRowStore();
    private final SharedIndexInformer<InfrastructureChange> changes;
    private final SharedIndexInformer<InfrastructureStack> stacks;
    private final SharedIndexInformer<StackState> states;
    private final SharedIndexInformer<DeletionGuard> guards;
    private final SharedIndexInformer<ChangeRepository> repositories;

    public KubeClusterView(KubernetesClient client) {
        this.client = client;
        changes = informer(client.resources(InfrastructureChange.class).inAnyNamespace())
                .itemStore(rows);
        stacks = whole(client.resources(InfrastructureStack.class));
        states = whole(client.resources(StackState.class).inNamespace(Namespaces.STATE));
        guards = whole(client.resources(DeletionGuard.class));
        repositories = whole(client.resources(ChangeRepository.class));
    }

    private static <T> SharedIndexInformer<T> informer(Informable<T> kind) {
        return kind.withLimit(PAGE).runnableInformer(0).exceptionHandler((started, failure) -> true);
    }

    private static <T extends HasMetadata> SharedIndexInformer<T> whole(Informable<T> kind) {
        return informer(kind).itemStore(new BasicItemStore<T>(Cache::metaNamespaceKeyFunc) {
            @Override
            public T put(String key, T object) {
                // Each of these is as large as the object itself.
                object.getMetadata().setManagedFields(null);
                object.getMetadata().setAnnotations(null);
                return super.put(key, object);
            }
        });
    }

    private List<SharedIndexInformer<?>> informers() {
        return List.of(changes, stacks, states, guards, repositories);
    }

    /** Starts the watches, after one request per kind that reports a missing permission or CRD in plain words. */
    public void start() {
        for (Class<? extends HasMetadata> kind : List.of(
                InfrastructureChange.class, InfrastructureStack.class, DeletionGuard.class, ChangeRepository.class)) {
            var first = new io.fabric8.kubernetes.api.model.ListOptionsBuilder()
                    .withLimit(1L)
                    .build();
            KubeFailure.of(
                    "list " + HasMetadata.getFullResourceName(kind),
                    () -> client.resources(kind).inAnyNamespace().list(first));
        }
        informers().forEach(SharedIndexInformer::start);
    }

    @Override
    public Collection<ChangeRow> changes() {
        return rows.rows();
    }

    @Override
    public Optional<InfrastructureChange> change(String namespace, String name) {
        return Optional.ofNullable(KubeFailure.of(
                "read the change " + new ChangeId(namespace, name),
                () -> client.resources(InfrastructureChange.class)
                        .inNamespace(namespace)
                        .withName(name)
                        .get()));
    }

    @Override
    public List<InfrastructureStack> stacks() {
        return stacks.getStore().list();
    }

    @Override
    public List<StackState> states() {
        return states.getStore().list();
    }

    @Override
    public List<DeletionGuard> guards() {
        return guards.getStore().list();
    }

    @Override
    public List<ChangeRepository> repositories() {
        return repositories.getStore().list();
    }

    @Override
    public Optional<String> trouble() {
        return informers().stream()
                .filter(it -> !it.hasSynced() || !it.isWatching())
                .findFirst()
                .map(it -> it.hasSynced()
                        ? "The console has lost its watch on "
                                + it.getApiTypeClass().getSimpleName()
                                + " objects, so this page may be out of date. It keeps trying."
                        : "The console is still reading " + it.getApiTypeClass().getSimpleName()
                                + " objects from the API server, so this page may be incomplete.");
    }

    @Override
    public void close() {
        informers().forEach(SharedIndexInformer::close);
    }
}
