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
import java.util.stream.Stream;

/** Informers on the Jobs that a role follows. The periodic cleanup asks them first, and lists Jobs only if there is work. */
public final class JobInformers implements AutoCloseable {
    private static final long PAGE = 50;

    private final Map<RunKind, SharedIndexInformer<Job>> byKind = new EnumMap<>(RunKind.class);

    /** @param asker operator or attestor */
    public JobInformers(KubernetesClient client, String asker) {
        followedBy(asker)
                .forEach((kind, starter) -> byKind.put(
                        kind,
                        client.batch()
                                .v1()
                                .jobs()
                                .inNamespace(RunNames.namespace(kind))
                                .withLabel(RunLabels.ASKER, starter)
                                .withLimit(PAGE)
                                .runnableInformer(0)));
    }

    /** Who starts each kind of run that a role follows. The attestor follows applies, because it names their pods in the ledger. */
    static Map<RunKind, String> followedBy(String role) {
        return role.equals(RunEndpoint.OPERATOR)
                ? Map.of(RunKind.PLAN, role, RunKind.RENDER, role, RunKind.APPLY, role)
                : Map.of(RunKind.RENDER, role, RunKind.APPLY, RunEndpoint.OPERATOR);
    }

    Stream<Job> stored(RunKind kind) {
        return byKind.get(kind).getStore().list().stream();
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
