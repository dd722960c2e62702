package dev.holdpoint.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class SteadyClockTest {
    private static final Instant BEGAN = Instant.parse("2026-12-20T12:00:00Z");

    /** What the machine counts from is its own affair, and may be below zero. */
    private long nanos = -5;

    @Test
    void it_shows_what_went_by_since_it_began() {
        SteadyClock clock = new SteadyClock(BEGAN, () -> nanos);
        assertThat(clock.instant()).isEqualTo(BEGAN);
        nanos += 61_000_000_000L;
        assertThat(clock.instant()).isEqualTo(BEGAN.plusSeconds(61));
    }
}
