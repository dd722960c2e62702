package dev.holdpoint.app.metrics;

import dev.holdpoint.ports.CopyHealth;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Gauges of state copies, restore drills and backends. Only the leading attestor has values. */
final class CopyMetrics {
    private final MultiGauge uncopied;
    private final MultiGauge drillFailed;
    private final MultiGauge backendHeld;

    CopyMetrics(MeterRegistry registry) {
        uncopied = MultiGauge.builder("holdpoint_stack_state_uncopied")
                .description("1 while the stack's state cannot be copied off the cluster.")
                .register(registry);
        backendHeld = MultiGauge.builder("holdpoint_stack_backend_held")
                .description("1 while the stack's S3 backend is not current, or not under Holdpoint's lock.")
                .register(registry);
        drillFailed = MultiGauge.builder("holdpoint_stack_restore_drill_failed")
                .description("1 if the stack's last restore drill failed or could not run.")
                .register(registry);
    }

    void update(List<CopyHealth> stacks) {
        set(uncopied, stacks, CopyHealth::uncopied);
        set(drillFailed, stacks, CopyHealth::drillFailed);
    }

    void updateBackends(Map<String, Boolean> held) {
        backendHeld.register(
                held.entrySet().stream()
                        .map(it -> MultiGauge.Row.of(Tags.of("stack", it.getKey()), it.getValue() ? 1 : 0))
                        .toList(),
                true);
    }

    private static void set(MultiGauge gauge, List<CopyHealth> stacks, Predicate<CopyHealth> bad) {
        gauge.register(
                stacks.stream()
                        .map(it -> MultiGauge.Row.of(Tags.of("stack", it.stack()), bad.test(it) ? 1 : 0))
                        .toList(),
                true);
    }
}
