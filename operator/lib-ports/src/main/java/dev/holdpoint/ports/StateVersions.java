package dev.holdpoint.ports;

import dev.holdpoint.api.StackState;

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
}
