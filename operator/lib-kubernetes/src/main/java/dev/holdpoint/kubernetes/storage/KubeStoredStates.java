package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.copies.StoredStates;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads the stored form of a state from its Secrets. */
public final class KubeStoredStates implements StoredStates {
    private final ByteSecrets secrets;

    public KubeStoredStates(KubernetesClient client) {
        this.secrets = new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/state");
    }

    /** Joins the parts once. A growing buffer would need up to three times their size. */
    @Override
    public byte[] stored(StateVersion version) {
        List<byte[]> parts = version.secrets.stream()
                .map(name -> secrets.read(List.of(name)))
                .toList();
        ByteBuffer all =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(all::put);
        return all.array();
    }
}
