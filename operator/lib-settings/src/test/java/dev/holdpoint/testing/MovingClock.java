package dev.holdpoint.testing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Stands still until a test moves it. */
public final class MovingClock extends Clock {
    private volatile Instant now = Shop.NOW;

    /** Lets time go by. */
    public void pass(Duration time) {
        now = now.plus(time);
    }

    /** Sets it to so long after the shop's now. */
    public void showSeconds(long after) {
        now = Shop.NOW.plusSeconds(after);
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException();
    }
}
