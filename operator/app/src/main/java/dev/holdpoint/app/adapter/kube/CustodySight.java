package dev.holdpoint.app.adapter.kube;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackState;
import dev.holdpoint.app.port.Pages;
import dev.holdpoint.app.retention.ChangeSight;
import dev.holdpoint.app.retention.Need;
import dev.holdpoint.app.retention.Piece;
import dev.holdpoint.app.retention.PlanSight;
import dev.holdpoint.app.retention.StackSight;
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

/** What is kept and who may need it, read from the API server's storage and from no cache. */
final class CustodySight {
    static final String SECRETS = "/api/v1/namespaces/" + Places.STATE + "/secrets";

    private final KubernetesClient client;
    private final KubeGrants grants;

    CustodySight(KubernetesClient client) {
        this.client = client;
        this.grants = new KubeGrants(client);
    }

    /** Every Secret of custody. */
    List<Piece> pieces() {
        List<Piece> all = new ArrayList<>();
        for (Piece.Kind kind : Piece.Kind.values()) {
            KubeFailure.of("list what is stored of " + kind.word() + "s", () -> {
                new MetadataPages(client).each(SECRETS, "type=" + kind.type(), meta -> all.add(piece(kind, meta)));
                return all;
            });
        }
        return all;
    }

    private static Piece piece(Piece.Kind kind, ObjectMeta meta) {
        Map<String, String> labels = Objects.requireNonNullElse(meta.getLabels(), Map.of());
        Map<String, String> annotations = Objects.requireNonNullElse(meta.getAnnotations(), Map.of());
        return new Piece(
                kind,
                meta.getName(),
                meta.getUid(),
                meta.getResourceVersion(),
                Instant.parse(meta.getCreationTimestamp()),
                size(annotations),
                Optional.ofNullable(labels.get(KubePlans.CHANGE_LABEL)),
                Optional.ofNullable(labels.get(StateBytes.STACK_LABEL)));
    }

    /** Old Secrets have no such annotation, and a person who uploads a state can write anything there. Both count as full. */
    static long size(Map<String, String> annotations) {
        String size = annotations.getOrDefault(ByteSecrets.SIZE, "");
        return size.matches("[0-9]{1,7}") ? Long.parseLong(size) : ByteSecrets.CHUNK;
    }

    /** Every plan. */
    List<PlanSight> plans() {
        List<PlanSight> all = new ArrayList<>();
        KubeFailure.of("list the plans", () -> {
            Pages.each(
                    (ListOptions page) -> client.resources(InfrastructurePlan.class)
                            .inNamespace(Places.STATE)
                            .list(page),
                    plan -> all.add(PlanSight.of(plan)));
            return all;
        });
        return all;
    }

    /** Who may need anything. Read after what is kept: then nothing is taken for the plan of a change that is not there yet. */
    Need need() {
        Map<String, ChangeSight> changes = new HashMap<>();
        KubeFailure.of("list the changes", () -> {
            Pages.each(
                    (ListOptions page) -> client.resources(InfrastructureChange.class)
                            .inAnyNamespace()
                            .list(page),
                    change -> changes.put(change.getMetadata().getUid(), ChangeSight.of(change)));
            return changes;
        });
        return new Need(changes, stacks(), grants.changes());
    }

    private List<StackSight> stacks() {
        return KubeFailure.of(
                "list the stacks' states",
                () -> client.resources(StackState.class).inNamespace(Places.STATE).list().getItems().stream()
                        .map(StackSight::of)
                        .toList());
    }

    /** The same plan as it is now; empty when it is gone. */
    Optional<PlanSight> again(PlanSight plan) {
        return Optional.ofNullable(KubeFailure.of(
                        "read the plan " + plan.name(),
                        () -> client.resources(InfrastructurePlan.class)
                                .inNamespace(Places.STATE)
                                .withName(plan.name())
                                .get()))
                .map(PlanSight::of)
                .filter(now -> now.uid().equals(plan.uid()));
    }

    /** Who may need this one plan, as it is now. */
    Need needOf(PlanSight plan) {
        String[] place = plan.change().split("/", 2);
        Map<String, ChangeSight> change = new HashMap<>();
        Optional.ofNullable(KubeFailure.of(
                        "read the change " + plan.change(),
                        () -> client.resources(InfrastructureChange.class)
                                .inNamespace(place[0])
                                .withName(place[1])
                                .get()))
                .map(ChangeSight::of)
                .ifPresent(sight -> change.put(sight.uid(), sight));
        return new Need(change, stacks(), grants.any(plan.changeUid()) ? Set.of(plan.changeUid()) : Set.of());
    }
}
