package dev.holdpoint.reconcile.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.testing.MovingClock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PollPaceTest {
    private final MovingClock clock = new MovingClock();
    private boolean low;
    private final PollPace pace = new PollPace(Map.of(), () -> low, clock);

    private int polls(int minutes, boolean open) {
        int polls = 0;
        for (int step = 0; step < minutes * 30; step++) {
            clock.pass(pace.interval());
            polls += pace.isDue(open) ? 1 : 0;
        }
        return polls;
    }

    @Test
    void polls_slow_down_when_idle_and_more_with_webhooks_but_not_for_an_open_change() {
        assertThat(polls(4, false)).isEqualTo(120);
        polls(2, false);
        assertThat(polls(8, false)).isEqualTo(30);
        pace.delivered();
        assertThat(polls(8, false)).isEqualTo(16);
        assertThat(polls(60, true)).isEqualTo(1800);
        assertThat(polls(4, false)).isEqualTo(120);
    }

    @Test
    void a_low_rate_limit_slows_an_open_change() {
        low = true;
        assertThat(polls(8, true)).isEqualTo(30);
    }

    @Test
    void the_interval_is_a_setting_and_a_wrong_one_names_its_chart_value() {
        assertThat(new PollPace(Map.of("HOLDPOINT_POLL_SECONDS", "5"), () -> false, clock).interval())
                .isEqualTo(Duration.ofSeconds(5));
        assertThatThrownBy(() -> new PollPace(Map.of("HOLDPOINT_POLL_IDLE_SECONDS", "15s"), () -> false, clock))
                .hasMessageContaining("polling.idleSeconds to a whole number from 1 to 300");
    }
}
