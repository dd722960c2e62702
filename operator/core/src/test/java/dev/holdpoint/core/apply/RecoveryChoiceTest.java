package dev.holdpoint.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.apply.RecoveryPoint.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecoveryChoiceTest {
    private static final Instant NOW = Instant.parse("2026-11-20T12:00:00Z");

    private static RecoveryPoint point(String name, State state, long minutesAgo) {
        return new RecoveryPoint(
                name, name, state, Optional.of(NOW.minus(Duration.ofMinutes(minutesAgo))), Set.of("key-of-" + name));
    }

    private static RecoveryChoice choice(Set<String> destroyed, RecoveryPoint... points) {
        return RecoveryChoice.of(List.of(points), destroyed, Duration.ofHours(1), NOW);
    }

    @Test
    void the_newest_complete_point_counts_up_to_the_age_limit() {
        RecoveryPoint newest = point("b", State.AVAILABLE, 60);
        assertThat(choice(Set.of(), point("a", State.AVAILABLE, 90), newest, point("c", State.IN_PROGRESS, 1)))
                .isEqualTo(new RecoveryChoice.Found(newest));
        assertThat(choice(Set.of(), point("a", State.AVAILABLE, 61)))
                .isEqualTo(new RecoveryChoice.Missing(
                        "Its newest recovery point, from 2026-11-20T10:59:00Z, is too old."));
    }

    @Test
    void automatic_failed_undated_and_future_points_do_not_count() {
        assertThat(choice(Set.of(), point("a", State.AUTOMATIC, 1))).asString().contains("only automatic backups");
        assertThat(choice(
                        Set.of(),
                        point("failed", State.UNUSABLE, 1),
                        point("future", State.AVAILABLE, -6),
                        new RecoveryPoint("undated", "undated", State.AVAILABLE, Optional.empty(), Set.of())))
                .isInstanceOf(RecoveryChoice.Missing.class);
    }

    @Test
    void a_running_backup_is_awaited_only_if_it_will_be_recent() {
        RecoveryPoint running = point("a", State.IN_PROGRESS, 5);
        assertThat(choice(Set.of(), running)).isEqualTo(new RecoveryChoice.InProgress(running));
        assertThat(choice(Set.of(), point("a", State.IN_PROGRESS, 61))).isInstanceOf(RecoveryChoice.Missing.class);
    }

    @Test
    void a_point_does_not_count_if_the_plan_destroys_it_or_its_key() {
        RecoveryPoint newer = point("a", State.AVAILABLE, 1);
        RecoveryPoint older = point("b", State.AVAILABLE, 2);
        assertThat(choice(Set.of("a"), newer, older)).isEqualTo(new RecoveryChoice.Found(older));
        assertThat(choice(Set.of("a", "key-of-b"), newer, older)).asString().contains("This plan destroys");
    }
}
