package dev.holdpoint.ports;

import java.io.Serial;

/** Signals an external problem that waiting will not fix: an administrator must act. Nothing is retried. */
public class Stalled extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public Stalled(String message) {
        super(message);
    }

    public Stalled(String message, Throwable cause) {
        super(message, cause);
    }
}
