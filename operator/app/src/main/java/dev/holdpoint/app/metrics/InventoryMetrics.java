package dev.holdpoint.app.metrics;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.review.text.ChangeProgress;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gauges of the changes and state locks that exist now. */
final class InventoryMetrics {
    private final MultiGauge phases;
    private final MultiGauge lockAges;
    private final MultiGauge unmerged;
    private final AtomicLong stalled = new AtomicLong();
    private final AtomicLong locked = new AtomicLong();

    InventoryMetrics(MeterRegistry registry) {
        phases = MultiGauge.builder("holdpoint_changes")
                .description("Changes in the cluster, by phase.")
                .register(registry);
        lockAges = MultiGauge.builder("holdpoint_stack_lock_age_seconds")
                .description("How long each locked stack has been locked.")
                .register(registry);
        Gauge.builder("holdpoint_changes_stalled", stalled::get)
                .description("Unfinished changes that wait for an administrator.")
                .register(registry);
        Gauge.builder("holdpoint_stacks_locked", locked::get)
                .description("Stacks whose state is locked.")
                .register(registry);
        unmerged = MultiGauge.builder("holdpoint_stack_unmerged")
                .description("1 for each stack with an apply whose edits are not merged yet.")
                .register(registry);
    }

    void update(Collection<InfrastructureChange> changes, Collection<StackState> states, Instant now) {
        Map<Phase, Long> counts =
                changes.stream().collect(Collectors.groupingBy(InventoryMetrics::phase, Collectors.counting()));
        phases.register(
                Stream.of(Phase.values())
                        .map(phase -> MultiGauge.Row.of(Tags.of("phase", phase.name()), counts.getOrDefault(phase, 0L)))
                        .toList(),
                true);
        stalled.set(changes.stream().filter(InventoryMetrics::isStalled).count());

        List<StackState> written =
                states.stream().filter(state -> state.getStatus() != null).toList();
        List<StackState> locks =
                written.stream().filter(state -> state.getStatus().lock != null).toList();
        locked.set(locks.size());
        unmerged.register(written.stream()
                .filter(state -> state.getStatus().unmerged != null)
                .map(state -> MultiGauge.Row.of(stack(state), 1))
                .toList());
        lockAges.register(
                locks.stream()
                        .flatMap(state -> Timestamps.between(state.getStatus().lock.since, now).stream()
                                .map(age -> MultiGauge.Row.of(stack(state), age.toSeconds())))
                        .toList(),
                true);
    }

    private static Tags stack(StackState state) {
        return Tags.of("stack", state.getMetadata().getName());
    }

    private static Phase phase(InfrastructureChange change) {
        return change.getStatus() == null || change.getStatus().phase == null
                ? Phase.Pending
                : change.getStatus().phase;
    }

    /** A failed change names the administrator for good, so counting it would keep an alert firing for good. */
    private static boolean isStalled(InfrastructureChange change) {
        ChangeProgress progress = ChangeProgress.of(change);
        return !progress.hasEnded() && progress.waitsFor(Actor.PLATFORM);
    }
}
