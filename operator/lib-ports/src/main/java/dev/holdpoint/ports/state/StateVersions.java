package dev.holdpoint.ports.state;

import dev.holdpoint.api.StackState;
import dev.holdpoint.ports.Stalled;
import java.util.Set;

/** Lists and reads the stored versions of a stack's state, former ones included. */
public interface StateVersions {

    /** Reads metadata only, and needs no key. */
    StateHistory list(StackState stack);

    /**
     * The state, verified against the version's facts if it has any.
     *
     * @throws Stalled if a Secret is missing or damaged, or its key is missing
     */
    byte[] read(StoredVersion version);

    /** @throws Stalled as for a version, and if the candidate is larger than {@link StateStore#MAX_STATE} */
    byte[] read(StoredCandidate candidate);

    /**
     * Attestor only: marks exactly these Secrets of the stack for deletion by retention, and unmarks all others. Secrets of
     * earlier releases are never marked.
     *
     * @param fence of the StackState that the decision was based on; a mark is void once the stack is locked again
     */
    void markExpired(String stack, Set<String> secrets, long fence);
}
