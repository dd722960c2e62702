package dev.holdpoint.ports.run;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.util.Set;

/**
 * Stores grants: the objects from which the API server learns that a plan digest is approved (admission policy R3).
 * Each call throws {@link Unavailable} if there is no answer, and {@link Stalled} if it is denied.
 */
public interface Grants extends GrantLookup {
    /**
     * What is granted. The stack belongs to it: whoever may start runs must not start one under another stack's account
     * with it.
     *
     * @param changeUid UID of the change
     * @param stack whose account may apply it
     * @param plan digest of the plan file
     */
    record Grant(String changeUid, String stack, int round, Sha256 plan) {}

    /** UIDs of all changes of which a grant stands; read from its source and not from a cache. */
    Set<String> changes();

    /** Writes the grant. Writing it twice is harmless. */
    void write(Grant grant);

    /** Drops every grant of a change: at claim, at a new round and at the end. */
    void drop(String changeUid);
}
