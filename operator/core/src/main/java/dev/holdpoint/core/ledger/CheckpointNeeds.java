package dev.holdpoint.core.ledger;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What the cluster and the repository still refer to when a checkpoint is written. The ledger alone cannot tell, so the
 * attestor states it in the checkpoint. A missing item never removes a rejection, an order number or a use of a rule.
 *
 * @param horizon all entries from this time on are carried
 * @param open UIDs; every other change that was created before the horizon has ended
 * @param changes UIDs of finished changes that a decision may still read
 * @param plans the heads that open changes were planned at. Their reviews are derived from the ledger as it was then.
 * @param heads the heads that stacks remember, and the other single entries that a decision may still read
 */
public record CheckpointNeeds(
        Instant horizon, Set<String> open, Set<String> changes, Set<Sha256> plans, Set<Sha256> heads) {

    public CheckpointNeeds {
        open = Set.copyOf(open);
        changes = Set.copyOf(changes);
        plans = Set.copyOf(plans);
        heads = Set.copyOf(heads);
    }

    /** For a cluster without changes or stacks. */
    public static CheckpointNeeds since(Instant horizon) {
        return new CheckpointNeeds(horizon, Set.of(), Set.of(), Set.of(), Set.of());
    }

    byte[] render() {
        StringBuilder text = new StringBuilder();
        new TreeSet<>(open).forEach(uid -> text.append("open ").append(uid).append('\n'));
        new TreeSet<>(changes).forEach(uid -> text.append("change ").append(uid).append('\n'));
        new TreeSet<>(plans)
                .forEach(head -> text.append("plan ").append(head.hex()).append('\n'));
        new TreeSet<>(heads)
                .forEach(head -> text.append("head ").append(head.hex()).append('\n'));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** @throws IllegalArgumentException if {@link #render} would not write these bytes */
    static CheckpointNeeds parse(Instant horizon, byte[] bytes) {
        List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
        CheckpointNeeds needs = new CheckpointNeeds(
                horizon,
                values(lines, "open ", uid -> uid),
                values(lines, "change ", uid -> uid),
                values(lines, "plan ", Sha256::parse),
                values(lines, "head ", Sha256::parse));
        FactReader.demand(Arrays.equals(needs.render(), bytes), "its list of open changes and heads is malformed");
        return needs;
    }

    private static <T> Set<T> values(List<String> lines, String prefix, Function<String, T> parse) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> parse.apply(line.substring(prefix.length())))
                .collect(Collectors.toSet());
    }
}
