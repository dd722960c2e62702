package dev.holdpoint.ports.state;

import dev.holdpoint.api.InfrastructurePlan;
import java.util.Optional;

/** The reads of {@link Plans} that a cache can answer too. */
public interface PlanLookup {
    /** The plan of a round. */
    Optional<InfrastructurePlan> find(String changeUid, int round);

    /**
     * The bytes of a plan, proven by its digest.
     *
     * @throws Stalled if they are missing or are other ones
     */
    byte[] bytes(InfrastructurePlan plan);
}
