package dev.holdpoint.app.metrics;

import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.flow.DriftSchedule;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gauges of the stacks that are checked for drift, from their status. */
final class DriftMetrics {
    /** A check may yield to changes for an hour, and then wait for other checks. */
    private static final Duration GRACE = Duration.ofHours(2);

    private final MultiGauge resources;
    private final MultiGauge unknown;
    private final MultiGauge checked;

    DriftMetrics(MeterRegistry registry) {
        resources = MultiGauge.builder("holdpoint_drift_resources")
                .description("Drifted resources that the last successful check of each stack found.")
                .register(registry);
        unknown = MultiGauge.builder("holdpoint_drift_unknown")
                .description("1 for each stack whose latest drift check failed or is overdue.")
                .register(registry);
        checked = MultiGauge.builder("holdpoint_drift_checked_timestamp_seconds")
                .description("When each stack's last successful drift check ended.")
                .register(registry);
    }

    void update(Collection<InfrastructureStack> all, Instant now) {
        List<InfrastructureStack> stacks =
                all.stream().filter(stack -> stack.getSpec().drift != null).toList();
        set(resources, stacks, stack -> status(stack).map(it -> it.report).map(report -> report.total));
        set(unknown, stacks, stack -> Optional.of(isUnknown(stack, now) ? 1 : 0));
        set(
                checked,
                stacks,
                stack -> status(stack)
                        .map(it -> it.report)
                        .map(report -> Instant.parse(report.checkedAt).getEpochSecond()));
    }

    private static boolean isUnknown(InfrastructureStack stack, Instant now) {
        DriftSchedule schedule = DriftSchedule.of(stack.getMetadata().getName(), stack.getSpec().drift.interval);
        return status(stack)
                .map(last -> last.result == DriftResult.Failed
                        || now.isAfter(
                                schedule.next(Instant.parse(last.checkedAt)).plus(GRACE)))
                .orElse(true);
    }

    private static Optional<DriftStatus> status(InfrastructureStack stack) {
        return Optional.ofNullable(stack.getStatus()).map(status -> status.drift);
    }

    private static void set(
            MultiGauge gauge, List<InfrastructureStack> stacks, Function<InfrastructureStack, Optional<Number>> value) {
        gauge.register(
                stacks.stream()
                        .flatMap(stack -> value.apply(stack).stream()
                                .map(number -> MultiGauge.Row.of(
                                        Tags.of("stack", stack.getMetadata().getName()), number)))
                        .toList(),
                true);
    }
}
