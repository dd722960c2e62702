package dev.holdpoint.retention;

import dev.holdpoint.api.StackState;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StorageUsage;
import dev.holdpoint.ports.Notice;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes retention's last observation in a Lease, for {@code doctor} and administrators. No decision depends on it.
 */
public final class RetentionLease {
    /** In holdpoint-system. */
    private static final String NAME = "holdpoint-retention";

    private static final String ROOM = "holdpoint.dev/custody";
    private static final Logger LOG = LoggerFactory.getLogger(RetentionLease.class);

    /** Three looks: one that was missed is no alarm. */
    private static final Duration FRESH = Duration.ofMinutes(16);

    private final KubernetesClient client;
    private final Clock clock;

    public RetentionLease(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /**
     * What it said last.
     *
     * @param room see {@link StorageUsage#words}
     * @param trouble see {@link StorageUsage#trouble}
     */
    public record Said(String room, Optional<String> trouble) {}

    /** Empty when it has said nothing for a while. */
    public Optional<Said> read() {
        return find().filter(lease -> lease.getSpec() != null && lease.getSpec().getRenewTime() != null)
                .filter(lease -> clock.instant()
                        .isBefore(lease.getSpec().getRenewTime().toInstant().plus(FRESH)))
                .map(lease ->
                        Objects.requireNonNullElse(lease.getMetadata().getAnnotations(), Map.<String, String>of()))
                .map(all -> new Said(
                        all.getOrDefault(ROOM, "an unknown part"),
                        Optional.ofNullable(all.get(KubeAdmissionHealth.TROUBLE))));
    }

    private Optional<Lease> find() {
        return Optional.ofNullable(KubeFailure.of(
                "read what retention saw",
                () -> client.leases()
                        .inNamespace(Namespaces.SYSTEM)
                        .withName(NAME)
                        .get()));
    }

    void write(StorageUsage room) {
        Map<String, String> annotations = new HashMap<>(Map.of(ROOM, room.words()));
        room.trouble().ifPresent(trouble -> annotations.put(KubeAdmissionHealth.TROUBLE, trouble));
        Optional<Lease> there = find();
        Lease lease = new LeaseBuilder()
                .withMetadata(new ObjectMetaBuilder()
                        .withNamespace(Namespaces.SYSTEM)
                        .withName(NAME)
                        .withResourceVersion(there.map(l -> l.getMetadata().getResourceVersion())
                                .orElse(null))
                        .withAnnotations(annotations)
                        .build())
                .withNewSpec()
                .withRenewTime(clock.instant().atZone(ZoneOffset.UTC))
                .endSpec()
                .build();
        KubeFailure.of(
                "write what retention saw",
                () -> there.isPresent()
                        ? client.resource(lease).update()
                        : client.resource(lease).create());
        room.trouble().ifPresent(trouble -> room.largest().ifPresent(stack -> announce(stack, trouble)));
    }

    /** Once an hour, however many of us there are: the Event is named after the hour. */
    private void announce(String stack, String trouble) {
        Instant now = clock.instant();
        try {
            StackState state = Optional.ofNullable(client.resources(StackState.class)
                            .inNamespace(Namespaces.STATE)
                            .withName(stack)
                            .get())
                    .orElseGet(() -> named(stack));
            client.v1()
                    .events()
                    .inNamespace(Namespaces.STATE)
                    .resource(new Notice(true, "CustodyNearlyFull", trouble)
                            .about(state, "holdpoint-retention", now)
                            .editMetadata()
                            .withGenerateName(null)
                            .withName(stack + ".custody-"
                                    + now.truncatedTo(ChronoUnit.HOURS).getEpochSecond())
                            .endMetadata()
                            .build())
                    .create();
        } catch (KubernetesClientException e) {
            if (!KubeFailure.isConflict(e)) {
                // The Lease says the same to whom it matters.
                LOG.warn("role=retention event not written: {}", e.getMessage());
            }
        }
    }

    private static StackState named(String stack) {
        StackState gone = new StackState();
        gone.getMetadata().setNamespace(Namespaces.STATE);
        gone.getMetadata().setName(stack);
        return gone;
    }
}
