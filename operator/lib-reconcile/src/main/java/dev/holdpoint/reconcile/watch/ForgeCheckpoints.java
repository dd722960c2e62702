package dev.holdpoint.reconcile.watch;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.forge.Forge;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores how far a role has followed each forge, in the annotations of a Lease, so that a restart reads only the pull requests
 * that changed. A checkpoint only spares requests: without one everything is read, and every decision reads the forge itself.
 */
public final class ForgeCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(ForgeCheckpoints.class);
    private static final String PREFIX = "holdpoint.dev/forge-";

    /** Listing the activity of a longer time may cost more than reading the open pull requests. */
    private static final Duration VALID_FOR = Duration.ofDays(1);

    private final KubernetesClient client;
    private final String name;
    private final Clock clock;

    /**
     * All activity before the cursor has been handled, except on the unfinished pull requests.
     *
     * @param changes by UID, see {@link SettledPulls}
     * @param subscribers by key, the digest of what each knew
     * @param statuses see {@link Forge#saveStatuses}; absent from the checkpoints of earlier releases
     */
    record Checkpoint(
            String cursor,
            Map<String, String> changes,
            Map<String, String> subscribers,
            Set<Long> unfinished,
            String statuses) {
        Checkpoint with(String saved) {
            return new Checkpoint(cursor, changes, subscribers, unfinished, saved);
        }
    }

    record Saved(long epochSecond, Checkpoint checkpoint) {}

    public ForgeCheckpoints(KubernetesClient client, String role, Clock clock) {
        this.client = client;
        this.name = "holdpoint-" + role + "-forges";
        this.clock = clock;
    }

    /** Also gives the forge its statuses back. */
    Optional<Checkpoint> read(Forge forge) {
        try {
            return lease().map(it -> it.getMetadata().getAnnotations())
                    .map(all -> all.get(key(forge)))
                    .flatMap(this::valid)
                    .filter(it -> forge.restoreStatuses(it.statuses()));
        } catch (KubernetesClientException e) {
            LOG.warn("lease={} not read, so all open pull requests are read again: {}", name, e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns false if it was not stored. */
    synchronized boolean write(Forge forge, Checkpoint checkpoint) {
        try {
            Optional<Lease> stored = lease();
            Lease lease = stored.orElseGet(() -> new LeaseBuilder()
                    .withNewMetadata()
                    .withNamespace("holdpoint-system")
                    .withName(name)
                    .endMetadata()
                    .withNewSpec()
                    .endSpec()
                    .build());
            Map<String, String> all = new HashMap<>(
                    Optional.ofNullable(lease.getMetadata().getAnnotations()).orElse(Map.of()));
            all.entrySet()
                    .removeIf(it -> it.getKey().startsWith(PREFIX)
                            && valid(it.getValue()).isEmpty());
            all.put(
                    key(forge),
                    client.getKubernetesSerialization()
                            .asJson(new Saved(clock.instant().getEpochSecond(), checkpoint)));
            lease.getMetadata().setAnnotations(all);
            if (stored.isPresent()) {
                client.resource(lease).update();
            } else {
                client.resource(lease).create();
            }
            return true;
        } catch (KubernetesClientException e) {
            LOG.warn("lease={} not written, so a restart reads more pull requests: {}", name, e.getMessage());
            return false;
        }
    }

    private Optional<Lease> lease() {
        return Optional.ofNullable(
                client.leases().inNamespace("holdpoint-system").withName(name).get());
    }

    private Optional<Checkpoint> valid(String text) {
        try {
            Saved saved = client.getKubernetesSerialization().unmarshal(text, Saved.class);
            Checkpoint read = saved.checkpoint();
            read.changes().values().forEach(SettledPulls::numbers);
            return Optional.of(new Checkpoint(
                            Instant.parse(read.cursor()).toString(),
                            Map.copyOf(read.changes()),
                            Map.copyOf(read.subscribers()),
                            Set.copyOf(read.unfinished()),
                            Objects.requireNonNullElse(read.statuses(), "")))
                    .filter(any -> Instant.ofEpochSecond(saved.epochSecond())
                            .plus(VALID_FOR)
                            .isAfter(clock.instant()));
        } catch (RuntimeException e) {
            LOG.warn("lease={} has an unreadable checkpoint, which is ignored: {}", name, e.toString());
            return Optional.empty();
        }
    }

    /** A file's URL names both the server and the repository. */
    private static String key(Forge forge) {
        return PREFIX + digest(forge.fileUrl("HEAD", ""));
    }

    static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).shortName(16);
    }
}
