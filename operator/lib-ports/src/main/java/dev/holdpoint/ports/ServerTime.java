package dev.holdpoint.ports;

import java.time.Instant;
import java.util.Optional;

/** What time it is at the API server, which everybody in the cluster shares; a clock of our own may be wrong alone. */
@FunctionalInterface
public interface ServerTime {
    /** To the second; empty while the server has not said it. */
    Optional<Instant> now();
}
