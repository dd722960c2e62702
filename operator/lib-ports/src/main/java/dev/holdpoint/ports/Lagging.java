package dev.holdpoint.ports;

import java.io.Serial;

/** Signals that a service answers, but does not show a recent write yet. That is normal for a few seconds, and no outage. */
public final class Lagging extends Unavailable {
    @Serial
    private static final long serialVersionUID = 1L;

    public Lagging(String message) {
        super(message);
    }
}
