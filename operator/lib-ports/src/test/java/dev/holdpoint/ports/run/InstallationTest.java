package dev.holdpoint.ports.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstallationTest {
    private final Map<String, String> installed = new HashMap<>(Map.of(
            "HOLDPOINT_IMAGE",
            "registry.example/holdpoint@sha256:" + "a".repeat(64),
            "HOLDPOINT_IMAGE_PULL_POLICY",
            "IfNotPresent",
            "HOLDPOINT_ROSTER_PIN",
            "b".repeat(64),
            "HOLDPOINT_STATES_KEY",
            ""));

    @Test
    void states_stay_open_where_the_installation_says_so() {
        assertThat(Installation.of(installed).statesKey()).isEmpty();
        assertThat(Installation.of(installed).standbyStacks()).isZero();
    }

    @Test
    void the_plan_limit_and_the_age_of_finished_changes_have_defaults_and_bounds() {
        assertThat(Installation.concurrentPlans(installed)).isEqualTo(8);
        assertThat(Installation.concurrentPlans(Map.of(Installation.CONCURRENT_PLANS, "40")))
                .isEqualTo(40);
        assertThatThrownBy(() -> Installation.concurrentPlans(Map.of(Installation.CONCURRENT_PLANS, "0")))
                .hasMessageContainingAll(Installation.CONCURRENT_PLANS, "from 1 to 40");

        assertThat(Installation.finishedChangeAge(installed)).isEmpty();
        assertThat(Installation.finishedChangeAge(Map.of(Installation.FINISHED_CHANGE_DAYS, "0")))
                .isEmpty();
        assertThat(Installation.finishedChangeAge(Map.of(Installation.FINISHED_CHANGE_DAYS, "90")))
                .contains(Duration.ofDays(90));
        assertThatThrownBy(() -> Installation.finishedChangeAge(Map.of(Installation.FINISHED_CHANGE_DAYS, "9")))
                .hasMessageContainingAll(Installation.FINISHED_CHANGE_DAYS, "from 30 to 3650");
    }

    /** The API server's rules hold the value of each, and cannot ask for one that is left out. */
    @ParameterizedTest
    @ValueSource(strings = {"HOLDPOINT_IMAGE", "HOLDPOINT_ROSTER_PIN", "HOLDPOINT_STATES_KEY"})
    void what_was_taken_out_of_the_pod_is_no_empty_value(String name) {
        installed.remove(name);
        assertThatThrownBy(() -> Installation.of(installed))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(name, "is not set", "install again");
    }
}
