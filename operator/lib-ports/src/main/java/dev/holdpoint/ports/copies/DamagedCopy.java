package dev.holdpoint.ports.copies;

import java.io.Serial;

/** Signals that bytes are missing, or are not the state that they should be. The message never quotes them. */
public final class DamagedCopy extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    public DamagedCopy(String message) {
        super(message);
    }
}
