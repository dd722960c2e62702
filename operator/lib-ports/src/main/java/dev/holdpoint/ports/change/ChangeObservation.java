package dev.holdpoint.ports.change;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.VoteStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The fields of a change that determine whether its plans are still needed.
 *
 * @param phase empty before the first reconcile
 * @param plan name of the plan in its status, which may be from an earlier round
 * @param order its order number, once approved
 * @param recorded whether the ledger records its end
 * @param keptRounds the earlier rounds whose approvals count in the round that the attestor counted last
 */
public record ChangeObservation(
        String uid,
        Optional<Phase> phase,
        int round,
        Optional<String> plan,
        Optional<Long> order,
        boolean recorded,
        Set<Integer> keptRounds) {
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
                                        && c.getStatus().equals("True")),
                Objects.requireNonNullElse(status.votes, List.<VoteStatus>of()).stream()
                        .map(vote -> vote.keptFrom)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet()));
    }

    /** Whether it has come to an end, which no change ever leaves. */
    public boolean hasEnded() {
        return phase.filter(it -> switch (it) {
                    case Applied, Failed, Withdrawn, Superseded, Expired, Merged -> true;
                    case Pending,
                            Open,
                            Planning,
                            Refused,
                            AwaitingApproval,
                            Approved,
                            Rejected,
                            Applying,
                            Reviewed,
                            Drafted -> false;
                })
                .isPresent();
    }
}
