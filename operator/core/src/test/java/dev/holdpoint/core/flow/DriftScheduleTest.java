package dev.holdpoint.core.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DriftScheduleTest {
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final DriftSchedule DAILY = DriftSchedule.of("shop", "1d");

    @Test
    void a_thousand_daily_checks_are_spread_over_all_hours() {
        Map<Long, Long> byHour = IntStream.range(0, 1000)
                .mapToObj(i -> DriftSchedule.of("stack-" + i, "24h").next(NOW))
                .collect(Collectors.groupingBy(
                        time -> Duration.between(NOW, time.minusSeconds(1)).toHours(), Collectors.counting()));

        assertThat(byHour).hasSize(24);
        assertThat(byHour.values()).allMatch(count -> count < 70);
    }

    @Test
    void a_late_check_does_not_move_the_following_ones() {
        Instant slot = DAILY.next(NOW);
        Instant late = slot.plus(Duration.ofHours(5));
        Instant following = slot.plus(Duration.ofDays(1));

        assertThat(DAILY.next(slot)).isEqualTo(following);
        assertThat(DAILY.isDue(late, 0, following.minusSeconds(1))).isFalse();
        assertThat(DAILY.isDue(late, 0, following)).isTrue();
    }

    @Test
    void failures_are_retried_ever_later_but_never_after_the_scheduled_time() {
        Instant slot = DAILY.next(NOW);

        assertThat(DAILY.isDue(slot, 1, slot.plusSeconds(59))).isFalse();
        assertThat(DAILY.isDue(slot, 1, slot.plusSeconds(60))).isTrue();
        assertThat(DAILY.isDue(slot, 3, slot.plus(Duration.ofMinutes(15)))).isFalse();
        assertThat(DAILY.isDue(slot, 3, slot.plus(Duration.ofMinutes(16)))).isTrue();
        assertThat(DAILY.isDue(slot, 500, slot.plus(Duration.ofHours(23)))).isFalse();
        assertThat(DAILY.isDue(slot, 500, slot.plus(Duration.ofDays(1)))).isTrue();
    }

    @Test
    void a_check_dated_in_the_future_does_not_suspend_the_schedule() {
        assertThat(DAILY.isDue(NOW.plus(Duration.ofDays(400)), 0, NOW)).isTrue();
    }
}
