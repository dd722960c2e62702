package dev.holdpoint.ports.state;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.util.Optional;

/**
 * Stores plans: one per change and round, immutable, and the first one stored wins. Each call throws
 * {@link Unavailable} if there is no answer, and {@link Stalled} if it is denied.
 */
public interface Plans extends PlanLookup {
    /**
     * Why so many bytes more have no place, and who must act; empty while they have one. Plans must not fill the cluster's etcd, in
     * which states have to find theirs.
     */
    Optional<String> full(long more);

    /**
     * Stores a plan with its bytes.
     *
     * @return what is stored for this round now: the given plan, or another one that was first
     */
    InfrastructurePlan store(PlanSpec spec, byte[] plan);
}
