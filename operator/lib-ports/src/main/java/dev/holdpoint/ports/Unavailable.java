package dev.holdpoint.ports;

import java.io.Serial;

/** Signals that an external service did not answer, or that a write lost a race. The caller should retry. */
public sealed class Unavailable extends RuntimeException permits Lagging {
    @Serial
    private static final long serialVersionUID = 1L;

    public Unavailable(String message) {
        super(message);
    }

    public Unavailable(String message, Throwable cause) {
        super(message, cause);
    }
}
