package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.time.Duration;

/**
 * The reconcile logic of the controller or the attestor for one change: observe, decide, perform at most one step,
 * report.
 */
public interface Role {
    /** The word in logs. */
    String name();

    /** Decides on {@link RoleLookups#cached} facts whether the change only waits. It performs no step. */
    default Look look(InfrastructureChange change) {
        return Look.AFRESH;
    }

    /**
     * One step, on the API server's facts.
     *
     * @param change as it is now
     * @return when to look again, if nothing wakes it before
     */
    Duration reconcile(InfrastructureChange change);

    /** Says in the status what keeps this role from working, if the change's present stage is this role's to speak of. */
    void trouble(InfrastructureChange change, String why, boolean administrator);
}
