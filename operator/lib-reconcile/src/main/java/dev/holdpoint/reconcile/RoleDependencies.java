package dev.holdpoint.reconcile;

import dev.holdpoint.ports.Forges;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The clients and ports that each role is constructed from.
 *
 * @param watchInterval how often Git and the settings are polled
 * @param beside runs background tasks that no reconcile waits for, one at a time
 */
public record RoleDependencies(
        KubernetesClient client,
        Ports ports,
        CommitSignatures signatures,
        Duration watchInterval,
        Executor beside,
        Forges forges) {
    /** For a process that uses no forge. */
    public RoleDependencies(
            KubernetesClient client,
            Ports ports,
            CommitSignatures signatures,
            Duration watchInterval,
            Executor beside) {
        this(client, ports, signatures, watchInterval, beside, Forges.NONE);
    }

    /** The same parts with these forges. */
    public RoleDependencies with(Forges others) {
        return new RoleDependencies(client, ports, signatures, watchInterval, beside, others);
    }
}
