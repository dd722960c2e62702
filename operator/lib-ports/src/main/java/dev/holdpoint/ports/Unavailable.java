package dev.holdpoint.ports;

import java.io.Serial;

/** Signals that an external service did not answer, or that a write lost a race. The caller should retry. */
public final class Unavailable extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public Unavailable(String message) {
        super(message);
    }

    public Unavailable(String message, Throwable cause) {
        super(message, cause);
    }
}
