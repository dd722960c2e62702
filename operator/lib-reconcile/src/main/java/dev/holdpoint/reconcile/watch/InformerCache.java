package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Lister;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Informers on the settings, the StackStates and the plans. Reading them sends no request, and all but a plan's events start a poll. */
public final class InformerCache implements Lister, AutoCloseable {
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            ApproverRoster.class,
            ChangePolicy.class,
            ChangeRepository.class,
            DeletionGuard.class,
            InfrastructureStack.class,
            InfrastructurePlan.class,
            StackState.class);

    private static final long PAGE = 200;

    private final Map<Class<?>, Watched<?>> kinds = new LinkedHashMap<>();
    private volatile Runnable listener = () -> {};

    /** Sends no request before {@link #start}. */
    public InformerCache(KubernetesClient client) {
        KINDS.forEach(kind -> kinds.put(kind, new Watched<>(client, kind)));
    }

    /**
     * Returns when all kinds are listed.
     *
     * @param changed run after an object was added, deleted or edited; must not block
     */
    public void start(Runnable changed) {
        listener = changed;
        informers().forEach(SharedIndexInformer::run);
    }

    /** For the health probes. */
    public List<SharedIndexInformer<?>> informers() {
        return kinds.values().stream()
                .<SharedIndexInformer<?>>map(it -> it.informer)
                .toList();
    }

    @Override
    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        return watched(kind).sorted();
    }

    @Override
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        String key = Cache.namespaceKeyFunc(Namespaced.class.isAssignableFrom(kind) ? STATES : null, name);
        return Optional.ofNullable(watched(kind).informer.getStore().getByKey(key));
    }

    @SuppressWarnings("unchecked")
    private <T extends HasMetadata> Watched<T> watched(Class<T> kind) {
        Watched<T> watched = (Watched<T>) kinds.get(kind);
        if (watched == null || !watched.informer.hasSynced()) {
            throw new Unavailable("no informer has listed the " + kind.getSimpleName() + " objects");
        }
        return watched;
    }

    @Override
    public void close() {
        informers().forEach(SharedIndexInformer::close);
    }

    private final class Watched<T extends HasMetadata> implements ResourceEventHandler<T> {
        private final SharedIndexInformer<T> informer;

        /** Empty after an event, until the next read. */
        private Optional<List<T>> sorted = Optional.empty();

        Watched(KubernetesClient client, Class<T> kind) {
            informer = Lister.resources(client, kind).withLimit(PAGE).runnableInformer(0);
            informer.itemStore(new BasicItemStore<T>(Cache::metaNamespaceKeyFunc) {
                @Override
                public T put(String key, T object) {
                    // They are as large as the rest of the object.
                    object.getMetadata().setManagedFields(null);
                    return super.put(key, object);
                }
            });
            informer.addEventHandler(this);
        }

        synchronized List<T> sorted() {
            if (sorted.isEmpty()) {
                sorted = Optional.of(informer.getStore().list().stream()
                        .sorted(Comparator.comparing(it -> it.getMetadata().getName()))
                        .toList());
            }
            return sorted.get();
        }

        @Override
        public void onAdd(T object) {
            changed(!(object instanceof InfrastructurePlan));
        }

        /** The status of settings is the roles' own output, and concerns no change. */
        @Override
        public void onUpdate(T before, T after) {
            changed(after instanceof StackState
                    || !Objects.equals(
                            before.getMetadata().getGeneration(),
                            after.getMetadata().getGeneration()));
        }

        @Override
        public void onDelete(T object, boolean finalStateUnknown) {
            changed(!(object instanceof InfrastructurePlan));
        }

        private void changed(boolean concernsChanges) {
            synchronized (this) {
                sorted = Optional.empty();
            }
            if (concernsChanges) {
                listener.run();
            }
        }
    }
}
