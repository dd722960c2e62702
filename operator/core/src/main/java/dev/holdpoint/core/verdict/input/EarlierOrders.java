package dev.holdpoint.core.verdict.input;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The ledger's facts about a stack's earlier orders.
 *
 * @param imported the resource types that the stack has ever imported; empty if the ledger does not say. Types, because an update
 *     can change a resource's identity
 * @param unfinished the failed, targeted and refresh-only applies since the last full one
 * @param base how the base branch differs from the commits of the full ones
 */
public record EarlierOrders(Optional<Set<String>> imported, List<Unfinished> unfinished, BaseDifference base) {
    public static final EarlierOrders UNKNOWN = new EarlierOrders(Optional.empty(), List.of());

    public EarlierOrders(Optional<Set<String>> imported, List<Unfinished> unfinished) {
        this(imported, unfinished, BaseDifference.NONE);
    }

    public EarlierOrders on(BaseDifference difference) {
        return new EarlierOrders(imported, unfinished, difference);
    }

    /**
     * @param change as namespace/name
     * @param continued whether the change that is judged is its revision, or on the same pull request
     */
    public record Unfinished(String change, boolean continued, OrderEffects effects) {}

    boolean mayHaveImported(String type) {
        return imported.map(types -> types.contains(type)).orElse(true);
    }
}
