package dev.holdpoint.retention;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.ByteSecrets;
import dev.holdpoint.kubernetes.storage.KubePlans;
import dev.holdpoint.kubernetes.storage.MetadataPages;
import dev.holdpoint.kubernetes.storage.StateBytes;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.ports.Pages;
import dev.holdpoint.ports.change.ChangeObservation;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Reads the stored plans and Secrets, and the objects that may need them, from the API server without any cache. */
final class StorageObservation {
    static final String SECRETS = "/api/v1/namespaces/" + Namespaces.STATE + "/secrets";

    private final KubernetesClient client;
    private final KubeGrants grants;

    StorageObservation(KubernetesClient client) {
        this.client = client;
        this.grants = new KubeGrants(client);
    }

    /** Every Secret of custody. */
    List<StoredSecret> pieces() {
        List<StoredSecret> all = new ArrayList<>();
        for (StoredSecret.Kind kind : StoredSecret.Kind.values()) {
            KubeFailure.of("list what is stored of " + kind.word() + "s", () -> {
                new MetadataPages(client).each(SECRETS, "type=" + kind.type(), meta -> all.add(piece(kind, meta)));
                return all;
            });
        }
        return all;
    }

    private static StoredSecret piece(StoredSecret.Kind kind, ObjectMeta meta) {
        Map<String, String> labels = Objects.requireNonNullElse(meta.getLabels(), Map.of());
        Map<String, String> annotations = Objects.requireNonNullElse(meta.getAnnotations(), Map.of());
        return new StoredSecret(
                kind,
                meta.getName(),
                meta.getUid(),
                meta.getResourceVersion(),
                Instant.parse(meta.getCreationTimestamp()),
                size(annotations),
                Optional.ofNullable(labels.get(KubePlans.CHANGE_LABEL)),
                Optional.ofNullable(labels.get(StateBytes.STACK_LABEL)),
                Optional.ofNullable(labels.get(StateVersion.EXPIRED_LABEL)));
    }

    /** Old Secrets have no such annotation, and a person who uploads a state can write anything there. Both count as full. */
    static long size(Map<String, String> annotations) {
        String size = annotations.getOrDefault(ByteSecrets.SIZE, "");
        return size.matches("[0-9]{1,7}") ? Long.parseLong(size) : ByteSecrets.CHUNK;
    }

    /** Every plan. */
    List<PlanObservation> plans() {
        List<PlanObservation> all = new ArrayList<>();
        KubeFailure.of("list the plans", () -> {
            Pages.each(
                    (ListOptions page) -> client.resources(InfrastructurePlan.class)
                            .inNamespace(Namespaces.STATE)
                            .list(page),
                    plan -> all.add(PlanObservation.of(plan)));
            return all;
        });
        return all;
    }

    /** Who may need anything. Read after what is kept: then nothing is taken for the plan of a change that is not there yet. */
    RetentionPolicy need(List<PlanObservation> plans, boolean loosePieces) {
        if (loosePieces) {
            return needOfAll();
        }
        Map<String, ChangeObservation> changes = new HashMap<>();
        plans.stream().map(PlanObservation::change).distinct().forEach(name -> changes.putAll(change(name)));
        return new RetentionPolicy(changes, stacks(), grants.changes());
    }

    /** A Secret that no plan names has only the UID of its change, so all changes must be listed. */
    private RetentionPolicy needOfAll() {
        Map<String, ChangeObservation> changes = new HashMap<>();
        KubeFailure.of("list the changes", () -> {
            Pages.each(
                    (ListOptions page) -> client.resources(InfrastructureChange.class)
                            .inAnyNamespace()
                            .list(page),
                    change -> changes.put(change.getMetadata().getUid(), ChangeObservation.of(change)));
            return changes;
        });
        return new RetentionPolicy(changes, stacks(), grants.changes());
    }

    private List<StackObservation> stacks() {
        return KubeFailure.of(
                "list the stacks' states",
                () -> client.resources(StackState.class).inNamespace(Namespaces.STATE).list().getItems().stream()
                        .map(StackObservation::of)
                        .toList());
    }

    /** The same plan as it is now; empty when it is gone. */
    Optional<PlanObservation> again(PlanObservation plan) {
        return Optional.ofNullable(KubeFailure.of(
                        "read the plan " + plan.name(),
                        () -> client.resources(InfrastructurePlan.class)
                                .inNamespace(Namespaces.STATE)
                                .withName(plan.name())
                                .get()))
                .map(PlanObservation::of)
                .filter(now -> now.uid().equals(plan.uid()));
    }

    /** Who may need this one plan, as it is now. */
    RetentionPolicy needOf(PlanObservation plan) {
        return new RetentionPolicy(
                change(plan.change()), stacks(), grants.any(plan.changeUid()) ? Set.of(plan.changeUid()) : Set.of());
    }

    /** The change with this namespace and name, by its UID; empty if there is none. */
    private Map<String, ChangeObservation> change(String name) {
        String[] place = name.split("/", 2);
        Map<String, ChangeObservation> change = new HashMap<>();
        Optional.ofNullable(KubeFailure.of(
                        "read the change " + name,
                        () -> client.resources(InfrastructureChange.class)
                                .inNamespace(place[0])
                                .withName(place[1])
                                .get()))
                .map(ChangeObservation::of)
                .ifPresent(observation -> change.put(observation.uid(), observation));
        return change;
    }
}
