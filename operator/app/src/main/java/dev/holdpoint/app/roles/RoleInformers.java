package dev.holdpoint.app.roles;

import dev.holdpoint.kubernetes.runs.JobInformers;
import dev.holdpoint.kubernetes.runs.OwnJobs;
import dev.holdpoint.kubernetes.runs.RunEvents;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.watch.InformerCache;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.RuntimeInfo;
import java.util.List;
import java.util.stream.Stream;

/** The informers that a role runs besides the operator SDK's own, which watch the changes. */
record RoleInformers(InformerCache settings, JobInformers jobs, RunEvents runs) implements AutoCloseable {
    RoleInformers(KubernetesClient client, String role) {
        this(client, role, new JobInformers(client, role));
    }

    private RoleInformers(KubernetesClient client, String role, JobInformers jobs) {
        this(new InformerCache(client), jobs, new RunEvents(client, role, jobs));
    }

    /** @param changed run after settings or a state changed */
    void start(Runnable changed, OwnJobs own, ChangeReconciler changes) {
        settings.start(changed);
        runs.start(own, changes::wake);
        jobs.start();
    }

    /** The kinds whose watch is not connected now. */
    List<String> disconnected(RuntimeInfo sdk) {
        Stream<String> own = Stream.of(settings.informers(), jobs.informers(), runs.informers())
                .<SharedIndexInformer<?>>flatMap(List::stream)
                .filter(informer -> !informer.isRunning() || !informer.isWatching())
                .map(informer -> informer.getApiTypeClass().getSimpleName());
        Stream<String> changes = sdk.allEventSourcesAreHealthy() ? Stream.empty() : Stream.of("InfrastructureChange");
        return Stream.concat(changes, own).distinct().toList();
    }

    @Override
    public void close() {
        settings.close();
        jobs.close();
        runs.close();
    }
}
