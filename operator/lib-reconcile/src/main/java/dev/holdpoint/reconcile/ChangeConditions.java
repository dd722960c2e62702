package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.review.text.ChangeProgress;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Computes a change's conditions from its phase, following kstatus: Ready is True only once the change is applied,
 * Reconciling while Holdpoint works on it, and Stalled while a person must act.
 */
public final class ChangeConditions {
    private record Row(String ready, String reconciling, String stalled) {}

    private ChangeConditions() {}

    private static Row row(Phase phase) {
        return switch (phase) {
            case Pending, Open, Planning, Approved, Applying -> new Row("False", "True", "False");
            case AwaitingApproval, Reviewed, Drafted -> new Row("False", "False", "False");
            case Refused, Rejected -> new Row("False", "False", "True");
            case Applied -> new Row("True", "False", "False");
            case Failed -> new Row("False", "False", "True");
            case Withdrawn, Superseded, Expired, Merged -> new Row("False", "False", "False");
        };
    }

    /** A change that was split has no plan of its own, so it ends as Superseded when all its stacks are applied. */
    public static boolean isMergedByMembers(ChangeStatus status) {
        return status.phase == Phase.Superseded
                && status.members != null
                && status.members.stream().allMatch(it -> it.merged != null);
    }

    /** Sets the three conditions; the time of one moves only when its status does. */
    static void set(ChangeStatus status, Actor next, Long generation, Instant now) {
        Row row = row(isMergedByMembers(status) ? Phase.Applied : status.phase);
        // What is under way by its phase and waits for a person all the same.
        boolean stalled = next == Actor.PLATFORM
                || (next == Actor.REQUESTER && row.reconciling().equals("True"));
        List<Condition> before = status.conditions == null ? List.of() : status.conditions;
        List<Condition> after = new ArrayList<>();
        for (Condition other : before) {
            if (!List.of("Ready", "Reconciling", "Stalled").contains(other.getType())) {
                after.add(other);
            }
        }
        String message = ChangeProgress.of(status).message();
        String reason = status.phase.name();
        after.add(new Said("Ready", row.ready(), reason, message).after(before, generation, now));
        after.add(new Said("Reconciling", stalled ? "False" : row.reconciling(), reason, message)
                .after(before, generation, now));
        after.add(
                new Said("Stalled", stalled ? "True" : row.stalled(), reason, message).after(before, generation, now));
        status.conditions = after;
    }

    /** Says what {@link ChangeObservation#RECORDED} means, for readers without the ledger. It is never taken back. */
    public static void recorded(ChangeStatus status, Long generation, Instant now) {
        List<Condition> before = status.conditions == null ? List.of() : status.conditions;
        List<Condition> after = new ArrayList<>(before);
        after.removeIf(condition -> condition.getType().equals(ChangeObservation.RECORDED));
        after.add(new Said(ChangeObservation.RECORDED, "True", "InLedger", "its end stands in the ledger")
                .after(before, generation, now));
        status.conditions = after;
    }

    /** What one condition is to say. */
    public record Said(String type, String status, String reason, String message) {
        /** The condition, which keeps its time while its status is what it was. */
        public Condition after(List<Condition> before, Long generation, Instant now) {
            String since = before.stream()
                    .filter(c -> c.getType().equals(type) && Objects.equals(c.getStatus(), status))
                    .map(Condition::getLastTransitionTime)
                    .findFirst()
                    .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString());
            return new ConditionBuilder()
                    .withType(type)
                    .withStatus(status)
                    .withReason(reason)
                    .withMessage(message)
                    .withObservedGeneration(generation)
                    .withLastTransitionTime(since)
                    .build();
        }
    }
}
