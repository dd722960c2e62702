package dev.holdpoint.reconcile;

import dev.holdpoint.ports.Forges;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * What each role is made from.
 *
 * @param watchInterval how often Git and settings are looked at for what nobody announces
 * @param beside does what no pass waits for, one after the other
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
