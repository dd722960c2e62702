package dev.holdpoint.reconcile;

import dev.holdpoint.ports.forge.Forges;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The clients and ports that each role is constructed from.
 *
 * @param watchInterval how often Git is polled
 * @param beside runs background tasks that no reconcile waits for, one at a time
 * @param lister what periodic tasks read settings and states from
 */
public record RoleDependencies(
        KubernetesClient client,
        Ports ports,
        CommitSignatures signatures,
        Duration watchInterval,
        Executor beside,
        Forges forges,
        Lister lister,
        BatchRunner batches) {
    /** For a process that has no threads for batches. */
    public RoleDependencies(
            KubernetesClient client,
            Ports ports,
            CommitSignatures signatures,
            Duration watchInterval,
            Executor beside,
            Forges forges,
            Lister lister) {
        this(client, ports, signatures, watchInterval, beside, forges, lister, BatchRunner.INLINE);
    }

    public RoleDependencies with(BatchRunner runner) {
        return new RoleDependencies(client, ports, signatures, watchInterval, beside, forges, lister, runner);
    }

    /** The same parts with these forges. */
    public RoleDependencies with(Forges others) {
        return new RoleDependencies(client, ports, signatures, watchInterval, beside, others, lister, batches);
    }

    /** The same parts with this source for periodic tasks. */
    public RoleDependencies with(Lister cache) {
        return new RoleDependencies(client, ports, signatures, watchInterval, beside, forges, cache, batches);
    }
}
