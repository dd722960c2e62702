package dev.holdpoint.ports;

import java.io.Serial;

/**
 * Signals that the requested data is still being produced. The caller should ask again at once, however long it takes.
 */
public final class NotYet extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** @param what is being waited for */
    public NotYet(String what) {
        super(what);
    }
}
