package dev.holdpoint.runner.gate;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.context.StateView;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds out whether an import or a restore has stored its state. It reads the StackState, because the write may be one whose
 * answer was lost, or one from before a restart.
 */
final class StoredByOrder {

    private StoredByOrder() {}

    /**
     * The outcome to report; empty when the state was not stored.
     *
     * @param held locked by this pod
     */
    static Optional<OutcomeStatus> outcome(InfrastructureChange change, StackState held) {
        Optional<StateVersion> written =
                new StateView(held).current().filter(current -> current.fence.equals(held.getStatus().lock.fence));
        return switch (ChangeOperation.of(change)) {
            case ChangeOperation.Apply() -> Optional.empty();
            case ChangeOperation.Import(var state) ->
                written.filter(current -> current.digest.equals(state.digest))
                        .map(current -> applied(0, current.serial, "state imported at serial "));
            case ChangeOperation.Restore(var state, var from) -> {
                // Only the gate can write this serial: the engine's backend accepts only higher ones.
                long before = Objects.requireNonNullElse(change.getStatus().plan.serial, 0L);
                yield written.filter(current -> current.serial == from.nextSerial(before))
                        .map(current -> applied(
                                before,
                                current.serial,
                                (from.discards()
                                                ? "outside state discarded; the cluster's state is stored again"
                                                : from.takesIn()
                                                        ? "outside state taken in"
                                                        : "state restored from " + from.label())
                                        + " as serial "));
            }
        };
    }

    private static OutcomeStatus applied(long before, long after, String message) {
        OutcomeStatus status = new OutcomeStatus();
        status.result = OutcomeResult.Applied;
        status.serialBefore = before;
        status.serialAfter = after;
        status.message = message + after;
        return status;
    }
}
