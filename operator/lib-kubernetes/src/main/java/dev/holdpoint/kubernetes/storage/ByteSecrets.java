package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.StateStore;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Bytes in immutable Secrets, cut into chunks because one Secret holds at most 1 MiB. A chunk is named by what it
 * holds, so writing it twice is harmless.
 */
public final class ByteSecrets {
    /** Bytes per chunk; base64 makes a third more of it, and a Secret may hold 1 MiB. */
    public static final int CHUNK = 700 * 1024;

    private static final int MAX_CHUNKS = StateStore.MAX_CANDIDATE / CHUNK;
    private static final String KEY = "bytes";

    /** Annotation with how many there are: whoever counts them needs to read none. */
    public static final String SIZE = "holdpoint.dev/bytes";

    /** Annotation on each part of a state with the number of its parts. Earlier releases wrote none. */
    static final String COUNT = "holdpoint.dev/part-count";

    /** Annotation on the last part of a state with the names of all its parts. */
    static final String PARTS = "holdpoint.dev/parts";

    private final KubernetesClient client;
    private final String namespace;
    private final String type;

    ByteSecrets(KubernetesClient client, String namespace, String type) {
        this.client = client;
        this.namespace = namespace;
        this.type = type;
    }

    /**
     * Stores the bytes.
     *
     * @return the names of the Secrets, in order
     * @throws Stalled if they are more than fit
     */
    List<String> store(String prefix, byte[] bytes, Map<String, String> labels) {
        return store(prefix, bytes, labels, Optional.empty());
    }

    /** @param description if present, the last Secret gets these annotations and the names of all */
    List<String> store(
            String prefix, byte[] bytes, Map<String, String> labels, Optional<Map<String, String>> description) {
        int chunks = Math.max(1, (bytes.length + CHUNK - 1) / CHUNK);
        if (chunks > MAX_CHUNKS) {
            throw new Stalled(prefix + " has " + bytes.length + " bytes; at most " + MAX_CHUNKS * CHUNK
                    + " fit into Secrets. Split the stack.");
        }
        List<String> names = new ArrayList<>();
        for (int i = 0; i < chunks; i++) {
            byte[] part = Arrays.copyOfRange(bytes, i * CHUNK, Math.min(bytes.length, (i + 1) * CHUNK));
            String name = prefix + "-" + Sha256.of(part).shortName(20) + "-" + i;
            names.add(name);
            Map<String, String> annotations = new HashMap<>();
            if (description.isPresent()) {
                annotations.put(COUNT, Integer.toString(chunks));
                if (i == chunks - 1) {
                    annotations.putAll(description.get());
                    annotations.put(PARTS, String.join(",", names));
                }
            }
            create(name, part, labels, annotations);
        }
        return names;
    }

    /** Creates one Secret. One of that name that already exists counts as this one. */
    void create(String name, byte[] part, Map<String, String> labels) {
        create(name, part, labels, Map.of());
    }

    private void create(String name, byte[] part, Map<String, String> labels, Map<String, String> annotations) {
        Secret secret = new SecretBuilder()
                .withMetadata(new ObjectMetaBuilder()
                        .withNamespace(namespace)
                        .withName(name)
                        .withLabels(labels)
                        .addToAnnotations(annotations)
                        .addToAnnotations(SIZE, "" + part.length)
                        .build())
                .withType(type)
                .withImmutable(true)
                .addToData(KEY, Base64.getEncoder().encodeToString(part))
                .build();
        try {
            client.secrets().inNamespace(namespace).resource(secret).create();
        } catch (KubernetesClientException e) {
            // The name is the digest of the content, so a Secret of this name already holds these bytes.
            if (!KubeFailure.isThereAlready(e)) {
                throw KubeFailure.of("store " + namespace + "/" + name, e);
            }
        }
    }

    /** As they were stored; whoever opens them proves them by the digest that their object names. */
    byte[] read(List<String> names) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (String name : names) {
            all.writeBytes(find(name)
                    .orElseThrow(() -> new Stalled(
                            "Secret " + namespace + "/" + name + " is missing; restore it from the backup")));
        }
        return all.toByteArray();
    }

    /** The bytes of one Secret; empty when it is missing. */
    Optional<byte[]> find(String name) {
        return Optional.ofNullable(KubeFailure.of(
                        "read " + namespace + "/" + name,
                        () -> client.secrets()
                                .inNamespace(namespace)
                                .withName(name)
                                .get()))
                .map(Secret::getData)
                .map(data -> data.get(KEY))
                .map(Base64.getDecoder()::decode);
    }

    Stalled otherBytes(List<String> names, Sha256 expected) {
        return new Stalled("Secrets " + names + " in " + namespace + " do not hold the bytes of digest "
                + expected.hex() + "; restore them from the backup");
    }
}
