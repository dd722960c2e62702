package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.kubernetes.storage.StoredSecret.Kind;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The etcd space that states and plans use, compared with the installation's budget for them.
 *
 * @param budget in bytes
 * @param taken bytes by kind; has an entry for every kind
 * @param stacks bytes of states and candidates, by stack
 */
public record StorageUsage(long budget, Map<Kind, Long> taken, Map<String, Long> stacks) {
    /** What the object itself takes besides its bytes: names, labels, who wrote it. */
    public static final long OBJECT = 2048;

    private static final long MEGABYTE = 1_000_000;

    /** From here on it is said: there must be time to do something about it. */
    private static final int NEAR_PERCENT = 80;

    public static StorageUsage of(long budget, Collection<StoredSecret> pieces) {
        Map<Kind, Long> taken = new EnumMap<>(Kind.class);
        Stream.of(Kind.values()).forEach(kind -> taken.put(kind, 0L));
        Map<String, Long> stacks = new TreeMap<>();
        for (StoredSecret piece : pieces) {
            taken.merge(piece.kind(), piece.bytes() + OBJECT, Long::sum);
            piece.stack()
                    .filter(stack -> piece.kind() != Kind.LOG)
                    .ifPresent(stack -> stacks.merge(stack, piece.bytes() + OBJECT, Long::sum));
        }
        return new StorageUsage(budget, taken, stacks);
    }

    /** As {@code 171 of 200 MB (states 160, candidates 0, plans 10, logs 1)}. */
    public String words() {
        long all = taken.values().stream().mapToLong(Long::longValue).sum();
        return megabytes(all) + " of " + megabytes(budget) + " MB ("
                + taken.entrySet().stream()
                        .map(one -> one.getKey().word() + "s " + megabytes(one.getValue()))
                        .collect(Collectors.joining(", "))
                + ")";
    }

    /** The stack whose states take most. */
    public Optional<String> largest() {
        return stacks.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** What to tell the platform when little is left. Nothing is refused for it: an apply must find a place for its state. */
    public Optional<String> trouble() {
        long all = taken.values().stream().mapToLong(Long::longValue).sum();
        return all < budget / 100 * NEAR_PERCENT
                ? Optional.empty()
                : Optional.of("state storage takes " + words() + " of the cluster's etcd"
                        + largest()
                                .map(stack -> ", " + megabytes(stacks.get(stack)) + " MB of it for the stack " + stack)
                                .orElse("")
                        + "; set stateRetention (docs/operate/state-versions.md), give it more (custodyMegabytes) where etcd has"
                        + " it, or split the stack");
    }

    static long megabytes(long bytes) {
        return (bytes + MEGABYTE - 1) / MEGABYTE;
    }
}
