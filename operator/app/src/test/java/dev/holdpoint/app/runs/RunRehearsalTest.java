package dev.holdpoint.app.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunKind;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunRehearsalTest {
    @ParameterizedTest
    @CsvSource({"plan-warm-x7k2q-abcde, true", "plan-x7k2q-abcde, false", "laptop, false"})
    void only_a_warm_pod_rehearses(String host, boolean warm) {
        assertThat(RunRehearsal.isWarmPod(RunKind.PLAN, Map.of("HOSTNAME", host)))
                .isEqualTo(warm);
    }
}
