package dev.holdpoint.retention;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.ports.change.ChangeIds;
import java.util.List;

/**
 * The metadata of a stored plan, without its contents.
 *
 * @param version the resource version that was read; a delete applies only to this version
 * @param change as {@code namespace/name}
 * @param pieces names of the Secrets with its bytes
 */
public record PlanObservation(
        String name,
        String uid,
        String version,
        String change,
        String changeUid,
        String stack,
        int round,
        List<String> pieces) {
    public static PlanObservation of(InfrastructurePlan plan) {
        PlanSpec spec = plan.getSpec();
        return new PlanObservation(
                plan.getMetadata().getName(),
                plan.getMetadata().getUid(),
                plan.getMetadata().getResourceVersion(),
                ChangeIds.of(spec.change).toString(),
                spec.change.uid,
                spec.stack,
                spec.round,
                List.copyOf(spec.secrets));
    }

    /** Its bytes that no other plan can have: their names begin with its own. */
    public List<String> ownPieces() {
        return pieces.stream().filter(piece -> piece.startsWith(name + "-")).toList();
    }
}
