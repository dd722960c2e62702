package dev.holdpoint.ports;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

/**
 * A monotonic clock for measuring waits, unaffected by changes to the system time. It starts at the time of its
 * creation, so its values are readable, but they are not dates. Use the system clock to compare with other machines or
 * a calendar.
 */
public final class SteadyClock extends Clock {
    private final Instant began;
    private final LongSupplier nanos;
    private final long first;

    public SteadyClock() {
        this(Clock.systemUTC().instant(), System::nanoTime);
    }

    SteadyClock(Instant began, LongSupplier nanos) {
        this.began = began;
        this.nanos = nanos;
        this.first = nanos.getAsLong();
    }

    @Override
    public Instant instant() {
        return began.plusNanos(nanos.getAsLong() - first);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("it shows no date that a zone could have");
    }
}
