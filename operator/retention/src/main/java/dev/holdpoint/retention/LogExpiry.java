package dev.holdpoint.retention;

import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.kubernetes.storage.StorageUsage;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Selects the logs to delete. A change's plan logs are deleted together, because a reader stops at the first missing one. */
final class LogExpiry {
    private static final Duration AGE = Duration.ofDays(30);
    private static final int PERCENT_OF_BUDGET = 10;

    private LogExpiry() {}

    private record Owner(Optional<String> changeUid, boolean apply) {}

    private record Logs(boolean apply, Instant written, long bytes, List<StoredSecret> parts) {
        static Logs of(List<StoredSecret> parts) {
            return new Logs(
                    KubeRunLogs.isOfApply(parts.getFirst()),
                    parts.stream()
                            .map(StoredSecret::made)
                            .max(Comparator.naturalOrder())
                            .orElseThrow(),
                    parts.stream()
                            .mapToLong(part -> part.bytes() + StorageUsage.OBJECT)
                            .sum(),
                    parts);
        }
    }

    /** Old logs, and those beyond the logs' share of the budget. Applies rank first, so that a flood of plans cannot displace them. */
    static List<StoredSecret> due(List<StoredSecret> stored, long budget, Instant now) {
        List<Logs> ranked = stored.stream()
                .filter(part -> part.kind() == StoredSecret.Kind.LOG)
                .collect(Collectors.groupingBy(part -> new Owner(part.changeUid(), KubeRunLogs.isOfApply(part))))
                .values()
                .stream()
                .map(Logs::of)
                .sorted(Comparator.comparing(Logs::apply)
                        .thenComparing(Logs::written)
                        .reversed())
                .toList();
        List<StoredSecret> due = new ArrayList<>();
        long room = budget / 100 * PERCENT_OF_BUDGET;
        for (Logs logs : ranked) {
            if (now.isBefore(logs.written().plus(AGE)) && logs.bytes() <= room) {
                room -= logs.bytes();
            } else {
                due.addAll(logs.parts());
            }
        }
        return due;
    }
}
