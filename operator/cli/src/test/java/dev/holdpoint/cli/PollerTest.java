package dev.holdpoint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PollerTest {
    private final AtomicLong nanos = new AtomicLong();

    private List<Long> looks(long limit, int needed) {
        Poller poller = new Poller(
                Duration.ofSeconds(10),
                Duration.ofSeconds(limit),
                new Poller.Time(nanos::get, slept -> nanos.addAndGet(slept.toNanos())));
        List<Long> seconds = new ArrayList<>();
        boolean met = poller.until(() -> seconds.add(poller.elapsed().toSeconds()) && seconds.size() == needed);
        assertThat(met).isEqualTo(seconds.size() == needed);
        return seconds;
    }

    @Test
    void the_first_look_is_at_once_and_the_last_at_the_limit() {
        assertThat(looks(25, 9)).containsExactly(0L, 10L, 20L, 25L);
        assertThat(looks(0, 9)).containsExactly(0L);
    }

    @Test
    void a_result_ends_the_longest_wait() {
        assertThat(looks(Long.MAX_VALUE, 2)).containsExactly(0L, 10L);
    }
}
