package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.util.Optional;

/** A change is withdrawn by its requester, or by closing its pull request. */
public final class Withdrawals {
    private Withdrawals() {}

    /** Why the change was withdrawn; empty if it was not. */
    public static Optional<String> reason(InfrastructureChange change) {
        return Optional.ofNullable(change.getSpec().withdrawal)
                .map(withdrawal -> withdrawal.reason)
                .or(() -> Optional.ofNullable(change.getStatus())
                        .map(status -> status.pullRequest)
                        .map(pull -> pull.withdrawal));
    }
}
