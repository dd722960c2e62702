package dev.holdpoint.ports.copies;

import dev.holdpoint.api.StateVersion;

/** Reads a state without unpacking it, because the stored form is many times smaller. */
@FunctionalInterface
public interface StoredStates {
    /** The version as it is stored: compressed, and encrypted if the installation had a key then. Not verified. */
    byte[] stored(StateVersion version);
}
