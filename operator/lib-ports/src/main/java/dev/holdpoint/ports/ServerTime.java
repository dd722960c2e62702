package dev.holdpoint.ports;

import java.time.Instant;
import java.util.Optional;

/** The API server's time, which the whole cluster shares. A pod's own clock may be wrong. */
@FunctionalInterface
public interface ServerTime {
    /** To the second; empty while the server has not said it. */
    Optional<Instant> now();
}
