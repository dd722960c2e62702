package dev.holdpoint.ports.state;

import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.api.StateVersion;
import java.util.List;
import java.util.Optional;

/** The reads of {@link StateStore} that a cache can answer too. */
public interface StateLookup {
    /** The object of a stack; empty when the stack was never set up. */
    Optional<StackState> find(String stack);

    /**
     * The bytes of a version, proven by its digest. Run accounts cannot: they can read no Secret.
     *
     * @throws Stalled if they are missing or are other ones
     */
    byte[] bytes(StateVersion version);

    /** Those of all stacks, in no order. Run accounts see their own alone, and cannot ask for this. */
    List<StackState> all();

    /**
     * A state that was uploaded for an import into this stack, verified by its digest. Run accounts cannot read it.
     *
     * @throws Stalled if it is missing, is another stack's upload, or has another digest
     */
    byte[] uploaded(String stack, StateSource source);
}
