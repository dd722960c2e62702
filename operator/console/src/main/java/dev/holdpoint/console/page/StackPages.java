package dev.holdpoint.console.page;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.GuardStatus;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.console.data.ClusterView;
import dev.holdpoint.console.data.RequesterNames;
import dev.holdpoint.ports.CopyHealth;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The list of stacks, and the page of one stack. */
public final class StackPages {
    private static final int RECENT = 10;

    private record GuardLine(String name, Badge badge, List<String> covers, GuardSpec spec, GuardStatus status) {}

    private record BackupLine(String name, Badge badge, String detail) {}

    private record Model(
            StackItem stack,
            String holderHref,
            ShownTime lockedSince,
            String driftMessage,
            String driftIssue,
            List<GuardLine> guards,
            List<BackupLine> backups,
            List<ChangeItem> rows,
            String changesHref) {}

    private StackPages() {}

    public static WebPage all(ClusterView cluster, PageQuery query, Instant now) {
        boolean attention = !query.get("attention").isEmpty();
        List<StackItem> found = StackItem.all(cluster, now).stream()
                .filter(it -> !attention || it.needsAttention())
                .filter(query.search(it -> it.name() + " " + it.spec().repository + " " + it.spec().path))
                .toList();
        return WebPage.of(
                "stacks",
                "/stacks",
                "Stacks",
                Map.of("q", query.get("q"), "attention", attention, "list", query.page(found, it -> it)));
    }

    public static WebPage one(ClusterView cluster, RequesterNames names, String name, Instant now) {
        return StackItem.all(cluster, now).stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .map(it -> WebPage.of("stack", "/stacks", name, model(cluster, names, it, now)))
                .orElseGet(() -> WebPage.message(
                        404, "No such stack", "The cluster has no stack " + name + ".", "/stacks", "All stacks"));
    }

    private static Model model(ClusterView cluster, RequesterNames names, StackItem stack, Instant now) {
        LockStatus lock = stack.state().lock;
        var drift = stack.status().drift;
        return new Model(
                stack,
                lock == null ? "" : PageLinks.change(lock.change),
                lock == null ? null : ShownTime.of(lock.since, now),
                condition(stack, dev.holdpoint.api.DriftStatus.CONDITION)
                        .map(Condition::getMessage)
                        .findFirst()
                        .orElse(""),
                drift == null || drift.issue == null ? "" : PageLinks.external(drift.issue.url),
                stack.guards().stream().map(StackPages::guard).toList(),
                Stream.concat(
                                condition(stack, CopyHealth.COPIED).map(it -> backup("Copy of the state", it)),
                                condition(stack, CopyHealth.DRILL).map(it -> backup("Restore drill", it)))
                        .toList(),
                cluster.changes().stream()
                        .filter(it -> it.stack().equals(stack.name()))
                        .sorted(ChangeItem.NEWEST_FIRST)
                        .limit(RECENT)
                        .map(it -> ChangeItem.of(it, names, now))
                        .toList(),
                "/changes?stack=" + PageQuery.encoded(stack.name()));
    }

    private static Stream<Condition> condition(StackItem stack, String type) {
        return Stream.ofNullable(stack.status().conditions)
                .flatMap(List::stream)
                .filter(it -> it.getType().equals(type));
    }

    private static BackupLine backup(String name, Condition condition) {
        return new BackupLine(
                name,
                condition.getStatus().equals("True") ? Badge.good("OK") : Badge.bad("Failed"),
                condition.getMessage());
    }

    private static GuardLine guard(DeletionGuard guard) {
        GuardSpec spec = guard.getSpec();
        List<String> covers = Stream.of(spec.addresses, spec.types, spec.holds)
                .filter(Objects::nonNull)
                .flatMap(list -> list.stream().map(Object::toString))
                .toList();
        return new GuardLine(
                guard.getMetadata().getName(),
                StackItem.isInForce(guard) ? Badge.good("In force") : Badge.warn("Not in force"),
                covers,
                spec,
                Objects.requireNonNullElseGet(guard.getStatus(), GuardStatus::new));
    }
}
