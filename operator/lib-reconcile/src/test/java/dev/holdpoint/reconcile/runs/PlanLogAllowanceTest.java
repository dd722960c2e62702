package dev.holdpoint.reconcile.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PlanLogAllowanceTest {
    private Instant now = Instant.EPOCH;
    private final PlanLogAllowance allowance = new PlanLogAllowance(2_000_000, () -> now);

    @Test
    void a_flood_of_logs_is_cut_off_until_retention_has_had_its_turn() {
        byte[] noise = new byte[60_000];
        new Random(1).nextBytes(noise);

        assertThat(allowance.take(noise)).isTrue();
        assertThat(allowance.take(noise)).isFalse();
        assertThat(allowance.take(new byte[500_000]))
                .as("a log that compresses well")
                .isTrue();
        now = now.plus(Duration.ofMinutes(5));
        assertThat(allowance.take(noise)).isTrue();
    }
}
