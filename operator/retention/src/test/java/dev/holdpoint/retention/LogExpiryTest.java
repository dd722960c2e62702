package dev.holdpoint.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.kubernetes.storage.StoredSecret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogExpiryTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final long BUDGET = 100_000_000;

    private static StoredSecret part(String change, String kind, int days, int megabytes) {
        return new StoredSecret(
                StoredSecret.Kind.LOG,
                "log-apply1-2-" + kind + change + "-" + days,
                "uid",
                "1",
                NOW.minus(Duration.ofDays(days)),
                megabytes * 1_000_000L,
                Optional.of(change),
                Optional.of("apply1-2"));
    }

    @Test
    void a_changes_plan_logs_expire_together_by_their_newest_part() {
        StoredSecret old = part("b", "plan", 30, 0);

        assertThat(LogExpiry.due(List.of(part("a", "plan", 40, 0), part("a", "plan", 29, 0), old), BUDGET, NOW))
                .containsExactly(old);
    }

    @Test
    void beyond_their_share_the_oldest_plan_logs_are_deleted_before_any_applys() {
        StoredSecret older = part("b", "plan", 2, 4);

        assertThat(LogExpiry.due(List.of(part("a", "apply", 20, 4), older, part("c", "plan", 1, 4)), BUDGET, NOW))
                .containsExactly(older);
    }
}
