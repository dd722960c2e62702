package dev.holdpoint.ports.git;

import java.util.Optional;

/**
 * A compare-and-swap of one ref at the remote.
 *
 * @param ref full name
 * @param seen the object it must point at now; empty: it must not exist
 * @param to the object it shall point at; empty to delete it
 */
public record RefMove(String ref, Optional<String> seen, Optional<String> to) {}
