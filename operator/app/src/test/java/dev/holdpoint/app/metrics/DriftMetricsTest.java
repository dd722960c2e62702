package dev.holdpoint.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftSpec;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackSpec;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

public final class DriftMetricsTest {
    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    /** A stack with hourly checks and two drifted resources. */
    public static InfrastructureStack drifted(String name, Instant checked) {
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName(name);
        stack.setSpec(new StackSpec());
        stack.getSpec().drift = new DriftSpec();
        stack.getSpec().drift.interval = "1h";
        DriftStatus drift = new DriftStatus();
        drift.result = DriftResult.Drifted;
        drift.checkedAt = checked.toString();
        drift.report = new DriftReport();
        drift.report.checkedAt = checked.toString();
        drift.report.total = 2;
        stack.setStatus(new SettingsStatus());
        stack.getStatus().drift = drift;
        return stack;
    }

    @Test
    void a_failed_overdue_or_missing_check_is_unknown_and_a_stack_without_checks_has_no_series() {
        InfrastructureStack failed = drifted("failed", NOW);
        failed.getStatus().drift.result = DriftResult.Failed;
        InfrastructureStack fresh = drifted("new", NOW);
        fresh.setStatus(null);
        InfrastructureStack off = drifted("off", NOW);
        DriftMetrics metrics = new DriftMetrics(registry);
        metrics.update(List.of(off), NOW);
        off.getSpec().drift = null;

        metrics.update(
                List.of(drifted("shop", NOW), drifted("late", NOW.minus(Duration.ofHours(4))), failed, fresh, off),
                NOW);

        assertThat(values("holdpoint_drift_unknown"))
                .isEqualTo(Map.of("shop", 0.0, "late", 1.0, "failed", 1.0, "new", 1.0));
        assertThat(values("holdpoint_drift_resources")).isEqualTo(Map.of("shop", 2.0, "late", 2.0, "failed", 2.0));
        assertThat(values("holdpoint_drift_checked_timestamp_seconds"))
                .containsEntry("shop", (double) NOW.getEpochSecond());
    }

    private Map<String, Double> values(String name) {
        return registry.find(name).gauges().stream()
                .collect(Collectors.toMap(gauge -> gauge.getId().getTag("stack"), Gauge::value));
    }
}
