package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import java.util.Optional;

/** A change is withdrawn by its requester, or by closing its pull request. */
public final class Withdrawals {
    private Withdrawals() {}

    /** Why the change was withdrawn; empty if it was not. A requester's words never pass for one of Holdpoint's own causes. */
    public static Optional<WithdrawalReason> of(InfrastructureChange change) {
        return Optional.ofNullable(change.getSpec().withdrawal)
                .map(withdrawal -> withdrawal.reason)
                .<WithdrawalReason>map(WithdrawalReason.Stated::new)
                .or(() -> onForge(change));
    }

    /** The same as text. */
    public static Optional<String> reason(InfrastructureChange change) {
        return of(change).map(WithdrawalReason::text);
    }

    /** Whether the forge has shown the merge of an observed change. */
    public static boolean isMergedByTeam(InfrastructureChange change) {
        return onForge(change).equals(Optional.of(WithdrawalReason.Cause.MERGED_BY_TEAM));
    }

    /** Whether the change retried an agent's change whose revision has since claimed the pull request. */
    public static boolean isRevised(InfrastructureChange change) {
        return onForge(change).equals(Optional.of(WithdrawalReason.Cause.REVISED));
    }

    private static Optional<WithdrawalReason> onForge(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus())
                .map(status -> status.pullRequest)
                .map(pull -> pull.withdrawal)
                .map(WithdrawalReason::read);
    }
}
