package dev.holdpoint.app.process;

import dev.holdpoint.forge.webhook.Webhooks;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a container finds its volumes, and where it listens. The shipped program always uses {@link #POD}. Only the
 * demo's node passes another layout, from its own main class, because its containers share one machine.
 *
 * @param root the folder that contains the mount points
 * @param address where servers listen; empty for every address
 * @param runApiPort the provider cache listens on the two ports after it
 */
public record PodLayout(Path root, Optional<InetAddress> address, int probePort, int webhookPort, int runApiPort) {
    /** As the Deployments and the NetworkPolicies have it. */
    public static final PodLayout POD = new PodLayout(Path.of("/"), Optional.empty(), 8080, Webhooks.PORT, 8443);

    /** @param mounted an absolute path, as a pod's spec names it */
    public Path at(Path mounted) {
        return root.resolve(mounted.getRoot().relativize(mounted));
    }

    public InetSocketAddress socket(int port) {
        return address.map(it -> new InetSocketAddress(it, port)).orElseGet(() -> new InetSocketAddress(port));
    }
}
