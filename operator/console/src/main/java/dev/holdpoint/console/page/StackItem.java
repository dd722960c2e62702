package dev.holdpoint.console.page;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.console.data.ClusterView;
import dev.holdpoint.ports.CopyHealth;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stack with its state and guards, summed up as one badge per concern.
 *
 * @param settings null while the stack's newest settings are in force
 */
record StackItem(
        String name,
        String href,
        StackSpec spec,
        SettingsStatus status,
        StackStateStatus state,
        List<DeletionGuard> guards,
        Badge settings,
        Badge lock,
        Badge drift,
        Badge guarded,
        Badge backups,
        ShownTime driftChecked) {

    /** All stacks, by name. */
    static List<StackItem> all(ClusterView cluster, Instant now) {
        Map<String, StackStateStatus> states = cluster.states().stream()
                .filter(it -> it.getStatus() != null)
                .collect(Collectors.toMap(it -> it.getMetadata().getName(), it -> it.getStatus()));
        Map<String, List<DeletionGuard>> guards = cluster.guards().stream()
                .sorted(Comparator.comparing(it -> it.getMetadata().getName()))
                .collect(Collectors.groupingBy(it -> it.getSpec().stack));
        return cluster.stacks().stream()
                .map(stack -> of(
                        stack,
                        states.getOrDefault(stack.getMetadata().getName(), new StackStateStatus()),
                        guards.getOrDefault(stack.getMetadata().getName(), List.of()),
                        now))
                .sorted(Comparator.comparing(StackItem::name))
                .toList();
    }

    static long needingAttention(ClusterView cluster, Instant now) {
        return all(cluster, now).stream().filter(StackItem::needsAttention).count();
    }

    boolean needsAttention() {
        return Stream.of(settings, drift, guarded, backups)
                .anyMatch(it -> it != null && List.of("warn", "bad").contains(it.tone()));
    }

    private static StackItem of(
            InfrastructureStack stack, StackStateStatus state, List<DeletionGuard> guards, Instant now) {
        SettingsStatus status = Objects.requireNonNullElseGet(stack.getStatus(), SettingsStatus::new);
        String name = stack.getMetadata().getName();
        return new StackItem(
                name,
                PageLinks.stack(name),
                stack.getSpec(),
                status,
                state,
                guards,
                Objects.equals(status.inForce, stack.getSpec().version) ? null : Badge.warn("Settings not in force"),
                stack.getSpec().observes() && state.lock == null ? Badge.plain("Only observes") : lock(state),
                drift(stack.getSpec(), status),
                guarded(guards),
                backups(stack),
                status.drift == null ? null : ShownTime.of(status.drift.checkedAt, now));
    }

    private static Badge lock(StackStateStatus state) {
        if (state.lock != null) {
            return Badge.busy("Locked");
        }
        return state.unmerged == null ? Badge.plain("Unlocked") : Badge.busy("Awaiting merge");
    }

    private static Badge drift(StackSpec spec, SettingsStatus status) {
        if (spec.observes()) {
            return Badge.plain("Not checked");
        }
        if (status.drift == null || status.drift.result == null) {
            return Badge.plain(spec.drift == null ? "Not checked" : "Not checked yet");
        }
        return switch (status.drift.result) {
            case Clean -> Badge.good("No drift");
            case Drifted ->
                Badge.warn(status.drift.report == null ? "Drifted" : status.drift.report.total + " drifted");
            case Failed -> Badge.bad("Check failed");
            case NeverApplied -> Badge.plain("Never applied");
        };
    }

    static boolean isInForce(DeletionGuard guard) {
        return guard.getStatus() != null && Objects.equals(guard.getStatus().inForce, guard.getSpec().version);
    }

    private static Badge guarded(List<DeletionGuard> guards) {
        if (guards.isEmpty()) {
            return Badge.plain("None");
        }
        if (!guards.stream().allMatch(StackItem::isInForce)) {
            return Badge.warn("Not in force");
        }
        boolean lifted = guards.stream()
                .anyMatch(it ->
                        it.getStatus().lifted != null && !it.getStatus().lifted.isEmpty());
        return lifted ? Badge.warn("Lifted") : Badge.good(guards.size() + " in force");
    }

    private static Badge backups(InfrastructureStack stack) {
        Optional<Condition> copied = CopyHealth.condition(stack, CopyHealth.COPIED);
        return CopyHealth.of(stack)
                .map(health -> {
                    if (health.uncopied()) {
                        return Badge.bad("Not copied");
                    }
                    if (health.drillFailed()) {
                        return Badge.bad("Drill failed");
                    }
                    return copied.isPresent() ? Badge.good("State copied") : Badge.plain("No copy yet");
                })
                .orElse(Badge.plain("No copies"));
    }
}
