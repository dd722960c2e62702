package dev.holdpoint.ports;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import java.util.Objects;
import java.util.Optional;

/**
 * The fields of a change that determine whether its plans are still needed.
 *
 * @param phase empty before the first reconcile
 * @param plan name of the plan in its status, which may be from an earlier round
 * @param order its order number, once approved
 * @param recorded whether the ledger records its end
 */
public record ChangeObservation(
        String uid, Optional<Phase> phase, int round, Optional<String> plan, Optional<Long> order, boolean recorded) {
    /**
     * Type of the condition by which the operator says that the end of a change stands in the ledger, that its stack waits for it
     * no more and that no apply of it works. Until then the attestor looks its order up by its plan.
     */
    public static final String RECORDED = "Recorded";

    public static ChangeObservation of(InfrastructureChange change) {
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        return new ChangeObservation(
                change.getMetadata().getUid(),
                Optional.ofNullable(status.phase),
                status.round == null ? 1 : status.round,
                Optional.ofNullable(status.plan).map(plan -> plan.name),
                Optional.ofNullable(status.approval).map(approval -> approval.order),
                status.conditions != null
                        && status.conditions.stream()
                                .anyMatch(c -> c.getType().equals(RECORDED)
                                        && c.getStatus().equals("True")));
    }

    /** Whether it has come to an end, which no change ever leaves. */
    public boolean hasEnded() {
        return phase.filter(it -> switch (it) {
                    case Applied, Failed, Withdrawn, Superseded, Expired -> true;
                    case Pending, Open, Planning, Refused, AwaitingApproval, Approved, Rejected, Applying -> false;
                })
                .isPresent();
    }
}
