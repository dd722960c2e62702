package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ledger's facts about a stack's earlier orders.
 *
 * @param imported the resource types that the stack has ever imported; empty if the ledger does not say. Types, because an update
 *     can change a resource's identity
 * @param unfinished the failed, targeted and refresh-only applies since the last full one
 * @param base how the base branch differs from the commits of the full ones
 * @param recent the latest orders without a gap, newest first
 * @param outside the outside writes since the last full apply, oldest first
 * @param outdatedUpstreams the upstreams with an outside write that is not taken in
 */
public record EarlierOrders(
        Optional<Set<String>> imported,
        List<Unfinished> unfinished,
        BaseDifference base,
        List<Recent> recent,
        List<OutsideWrite> outside,
        List<String> outdatedUpstreams) {
    public static final EarlierOrders UNKNOWN = new EarlierOrders(Optional.empty(), List.of());

    public EarlierOrders(Optional<Set<String>> imported, List<Unfinished> unfinished) {
        this(imported, unfinished, List.of());
    }

    public EarlierOrders(Optional<Set<String>> imported, List<Unfinished> unfinished, List<Recent> recent) {
        this(imported, unfinished, BaseDifference.NONE, recent, List.of(), List.of());
    }

    public EarlierOrders after(List<OutsideWrite> writes, List<String> upstreams) {
        return new EarlierOrders(imported, unfinished, base, recent, writes, upstreams);
    }

    public EarlierOrders on(BaseDifference difference) {
        return new EarlierOrders(imported, unfinished, difference, recent, outside, outdatedUpstreams);
    }

    /**
     * @param change as namespace/name
     * @param continued whether the change that is judged is its revision, or on the same pull request
     */
    public record Unfinished(String change, boolean continued, OrderEffects effects) {}

    boolean mayHaveImported(PlannedAction action) {
        String type = Address.stack(action.address()).map(Address::type).orElse(action.type());
        return imported.map(types -> types.contains(type)).orElse(true);
    }

    /** An order, with the serial of the state that it was planned against. */
    public record Recent(long serial, OrderEffects effects) {}

    /** The earlier versions of the state in which this address had the resource that it has now. */
    public Stream<Long> serialsWithSame(String address) {
        String managed = Address.stack(address).orElse(address);
        return recent.stream()
                .takeWhile(it -> !it.effects().of(OrderEffects.Kind.IMPORT).contains(Address.type(managed))
                        && Stream.of(OrderEffects.Kind.CREATE, OrderEffects.Kind.UPDATE, OrderEffects.Kind.DELETE)
                                .noneMatch(kind -> it.effects().has(kind, managed)))
                .map(Recent::serial);
    }

    /** Whether the resource is what a failed create of the last apply has left. */
    boolean leftTainted(PlannedAction action) {
        return action.isTainted()
                && unfinished.stream()
                        .limit(1)
                        .map(Unfinished::effects)
                        .anyMatch(it -> it.of(OrderEffects.Kind.CREATE).contains(Address.configured(action.address()))
                                && !it.of(OrderEffects.Kind.IMPORT).contains(action.type()));
    }
}
