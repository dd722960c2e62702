package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import java.util.List;
import java.util.Optional;

/** Compares two values of a Kafka topic's {@code cleanup.policy}: {@code delete}, {@code compact}, or both. */
public final class CleanupPolicy {
    private static final String DELETE = "delete";
    private static final String COMPACT = "compact";

    private CleanupPolicy() {}

    /** The records that the topic starts to lose, as a clause; empty if it loses no more than before. */
    public static Optional<String> loss(List<Value> before, List<Value> after) {
        if (after.stream().anyMatch(Value.Unknown.class::isInstance)) {
            return Optional.of("records may expire");
        }
        if (has(after, DELETE) && !has(before, DELETE)) {
            return Optional.of("records expire after the topic's retention, also the newest of each key");
        }
        return has(after, COMPACT) && !has(before, COMPACT)
                ? Optional.of("older records of each key are deleted")
                : Optional.empty();
    }

    /** Kafka's default is {@code delete}. */
    private static boolean has(List<Value> policy, String word) {
        return policy.isEmpty()
                ? word.equals(DELETE)
                : policy.stream().flatMap(it -> it.plain().stream()).anyMatch(it -> it.contains(word));
    }
}
