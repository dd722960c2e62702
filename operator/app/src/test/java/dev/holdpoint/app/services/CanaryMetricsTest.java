package dev.holdpoint.app.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.app.metrics.ProcessMetrics;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class CanaryMetricsTest {
    @Test
    void an_alert_can_say_which_rule_is_off() {
        AtomicReference<CanaryCommand.Observation> seen = new AtomicReference<>(new CanaryCommand.Observation(
                List.of(
                        RuleTrouble.of("holdpoint-s1", "it did not deny POST /apis/x"),
                        RuleTrouble.of("holdpoint-s1", "its binding is missing"),
                        RuleTrouble.of("holdpoint-r2b", "it was changed"),
                        RuleTrouble.of("stackstates.holdpoint.dev", "a kind was changed"),
                        RuleTrouble.of("somebody rewrites rule D2 in what the canary says")),
                Instant.ofEpochSecond(1_797_000_000L)));
        ProcessMetrics metrics = CanaryCommand.metrics(seen::get);
        assertThat(metrics.scrape())
                .contains(
                        "\nholdpoint_rules_looked_timestamp_seconds 1.797E9\n",
                        "\nholdpoint_rules_trouble 5.0\n",
                        "\nholdpoint_rule_trouble{rule=\"R2B\"} 1.0\nholdpoint_rule_trouble{rule=\"S1\"} 1.0\n")
                .doesNotContain("D2");
        seen.set(new CanaryCommand.Observation(List.of(), Instant.EPOCH));
        assertThat(metrics.scrape())
                .contains("\nholdpoint_rules_looked_timestamp_seconds 0.0\n", "\nholdpoint_rules_trouble 0.0\n")
                .doesNotContain("{rule=");
    }
}
