package dev.holdpoint.reconcile.housekeeping;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** Limits a background task to one execution per interval. Not thread-safe. */
public final class Throttle {
    private final Clock clock;
    private final Duration every;
    private Instant next = Instant.MIN;

    /** @param clock a steady one: with another, a chore would wait for a date that was set back */
    public Throttle(Clock clock, Duration every) {
        this.clock = clock;
        this.every = every;
    }

    /** True the first time, and then when so much time has gone by since it was. */
    public boolean isDue() {
        Instant now = clock.instant();
        if (now.isBefore(next)) {
            return false;
        }
        next = now.plus(every);
        return true;
    }
}
