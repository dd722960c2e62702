package dev.holdpoint.reconcile;

import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.run.RunLookup;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The clients and ports that each role is constructed from.
 *
 * @param watchInterval how often Git is polled
 * @param beside runs background tasks that no reconcile waits for, one at a time
 * @param lister what periodic tasks read settings and states from
 * @param lookups with informers, reconciles take a {@link Look} before they read the API server
 */
public record RoleDependencies(
        KubernetesClient client,
        Ports ports,
        CommitSignatures signatures,
        Duration watchInterval,
        Executor beside,
        Forges forges,
        Lister lister,
        BatchRunner batches,
        RoleLookups lookups) {
    /** For a process that has no threads for batches, and no informers. */
    public RoleDependencies(
            KubernetesClient client,
            Ports ports,
            CommitSignatures signatures,
            Duration watchInterval,
            Executor beside,
            Forges forges,
            Lister lister) {
        this(
                client,
                ports,
                signatures,
                watchInterval,
                beside,
                forges,
                lister,
                BatchRunner.INLINE,
                RoleLookups.uncached(ports));
    }

    public RoleDependencies with(BatchRunner runner) {
        return new RoleDependencies(client, ports, signatures, watchInterval, beside, forges, lister, runner, lookups);
    }

    /** The same parts with these forges. */
    public RoleDependencies with(Forges others) {
        return new RoleDependencies(client, ports, signatures, watchInterval, beside, others, lister, batches, lookups);
    }

    /** The same parts for a role that waits on these informers. */
    public RoleDependencies withInformers(Lister objects, RunLookup runs) {
        InformedLookups informed = new InformedLookups(ports, client, objects, runs);
        return new RoleDependencies(
                client, informed.ports(), signatures, watchInterval, beside, forges, objects, batches, informed);
    }

    /** A new reader for the role's changes. */
    public Changes newChanges() {
        return new Changes(
                client,
                Optional.of(new ChangeCopies(client.getKubernetesSerialization()))
                        .filter(any -> lookups instanceof InformedLookups));
    }
}
