package dev.holdpoint.core.verdict.input;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A state that was written outside Holdpoint since its stack's last full apply.
 *
 * @param time when the ledger recorded the write, or the end of its take-in
 * @param change the take-in or the discard, as namespace/name
 * @param pullRequest the one that the take-in named for the outside edits
 * @param effects the summary of the take-in's order
 */
public record OutsideWrite(
        Status status, Instant time, Optional<String> change, Optional<Long> pullRequest, OrderEffects effects) {
    private static final List<OrderEffects.Kind> TOUCHED =
            List.of(OrderEffects.Kind.CREATE, OrderEffects.Kind.DELETE, OrderEffects.Kind.CHANGED_OUTSIDE);

    public enum Status {
        /** The cluster's state still lacks the write. */
        PENDING,
        TAKEN_IN,
        /** People chose to keep the cluster's state. */
        DISCARDED
    }

    public static OutsideWrite pending(Instant noticed) {
        return new OutsideWrite(Status.PENDING, noticed, Optional.empty(), Optional.empty(), OrderEffects.NONE);
    }

    /** The blocks that the take-in added, changed or removed. {@code *} stands for too many to list. */
    public SortedSet<String> blocks() {
        return TOUCHED.stream()
                .flatMap(kind -> effects.of(kind).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** False for a take-in of an earlier release, which recorded only the added and the removed blocks. */
    public boolean listsChangedBlocks() {
        return !effects.of(OrderEffects.Kind.STATE).isEmpty();
    }

    /** Whether the take-in added, changed or removed the block of this address. */
    public boolean touched(String address) {
        return TOUCHED.stream().anyMatch(kind -> effects.has(kind, address));
    }

    /** A noun phrase, such as {@code the take-in ops/night of 2027-01-04T03:00:00Z (pull request 12)}. */
    public String words() {
        String named = change.orElse("") + " of " + time
                + pullRequest.map(number -> " (pull request " + number + ")").orElse("");
        return switch (status) {
            case PENDING -> "the write to the backend that was noticed at " + time + " (not taken in yet)";
            case TAKEN_IN -> "the take-in " + named;
            case DISCARDED -> "the discard " + named;
        };
    }
}
