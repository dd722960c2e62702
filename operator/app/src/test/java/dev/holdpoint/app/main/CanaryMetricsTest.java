package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.RuleTrouble;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CanaryMetricsTest {
    @Test
    void an_alert_can_say_which_rule_is_off() {
        assertThat(CanaryCommand.metrics(new CanaryCommand.Observation(
                        List.of(
                                RuleTrouble.of("holdpoint-s1", "it did not deny POST /apis/x"),
                                RuleTrouble.of("holdpoint-s1", "its binding is missing"),
                                RuleTrouble.of("holdpoint-r2b", "it was changed"),
                                RuleTrouble.of("stackstates.holdpoint.dev", "a kind was changed"),
                                RuleTrouble.of("somebody rewrites rule D2 in what the canary says")),
                        Instant.ofEpochSecond(1_797_000_000L))))
                .contains(
                        "\nholdpoint_rules_looked_timestamp_seconds 1797000000\n",
                        "\nholdpoint_rules_trouble 5\n",
                        "\nholdpoint_rule_trouble{rule=\"R2B\"} 1\nholdpoint_rule_trouble{rule=\"S1\"} 1\n")
                .doesNotContain("D2");
        assertThat(CanaryCommand.metrics(new CanaryCommand.Observation(List.of(), Instant.EPOCH)))
                .contains("\nholdpoint_rules_looked_timestamp_seconds 0\n", "\nholdpoint_rules_trouble 0\n")
                .doesNotContain("{rule=");
    }
}
