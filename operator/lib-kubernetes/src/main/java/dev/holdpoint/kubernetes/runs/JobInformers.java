package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Informers on a role's own Jobs. The periodic cleanup asks them first, and lists Jobs only if there is work. */
public final class JobInformers implements AutoCloseable {
    private static final long PAGE = 50;

    private final Map<RunKind, SharedIndexInformer<Job>> byKind = new EnumMap<>(RunKind.class);

    /** @param asker operator or attestor */
    public JobInformers(KubernetesClient client, String asker) {
        List<RunKind> kinds = asker.equals(RunEndpoint.OPERATOR)
                ? List.of(RunKind.PLAN, RunKind.RENDER, RunKind.APPLY)
                : List.of(RunKind.RENDER);
        for (RunKind kind : kinds) {
            byKind.put(
                    kind,
                    client.batch()
                            .v1()
                            .jobs()
                            .inNamespace(RunNames.namespace(kind))
                            .withLabel(RunLabels.ASKER, asker)
                            .withLimit(PAGE)
                            .runnableInformer(0));
        }
    }

    /** Returns when all Jobs are listed. */
    public void start() {
        byKind.values().forEach(SharedIndexInformer::run);
    }

    void addEventHandler(ResourceEventHandler<Job> handler) {
        byKind.values().forEach(informer -> informer.addEventHandler(handler));
    }

    /** For the health probes. */
    public List<SharedIndexInformer<?>> informers() {
        return List.copyOf(byKind.values());
    }

    /** False if an informer has listed the Jobs and has no such one. A Job that it lacks is found by a later cleanup. */
    public boolean mayHave(RunKind kind, Predicate<Job> wanted) {
        SharedIndexInformer<Job> informer = byKind.get(kind);
        return informer == null
                || !informer.hasSynced()
                || informer.getStore().list().stream().anyMatch(wanted);
    }

    @Override
    public void close() {
        byKind.values().forEach(SharedIndexInformer::close);
    }
}
