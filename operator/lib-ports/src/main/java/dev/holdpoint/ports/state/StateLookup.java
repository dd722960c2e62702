package dev.holdpoint.ports.state;

import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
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
}
