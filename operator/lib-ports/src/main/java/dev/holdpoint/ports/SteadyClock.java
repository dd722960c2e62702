package dev.holdpoint.ports;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

/**
 * For waiting: it shows how much time went by, whatever somebody sets the machine's date to. It began at the date of its
 * making, so what it shows can be read, but it is no date: one that is compared with other machines' or with a calendar's
 * comes from the machine.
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
