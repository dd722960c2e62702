package dev.holdpoint.review.derive;

import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which lifts of guards count for a round. Lifting and destroying are never one decision: people signed the lift, and the
 * ledger had it, before anybody opened the change that uses it.
 *
 * @param byGuard name to lifts
 */
public record GuardLifts(Map<String, List<Lift>> byGuard) {
    public GuardLifts {
        byGuard = Frozen.map(byGuard);
    }

    /**
     * Those that count.
     *
     * @param opened when the API server took the change
     * @param planned when it took the plan
     */
    public GuardLifts at(Instant opened, Instant planned) {
        Map<String, List<Lift>> counting = new HashMap<>();
        byGuard.forEach((name, lifts) -> counting.put(
                name,
                lifts.stream()
                        .filter(lift -> lift.since().isBefore(opened) && planned.isBefore(lift.until()))
                        .map(lift -> lift.at(planned))
                        .toList()));
        return new GuardLifts(counting);
    }

    /** For the verdict: guard to addresses, and how each is lifted. */
    Map<String, Map<String, List<GuardExemption>>> addresses() {
        Map<String, Map<String, List<GuardExemption>>> all = new HashMap<>();
        byGuard.forEach((name, lifts) -> all.put(
                name,
                lifts.stream()
                        .collect(Collectors.groupingBy(
                                Lift::address,
                                Collectors.mapping(
                                        lift -> new GuardExemption(
                                                lift.since(), lift.backup(), lift.scope(), lift.waiver()),
                                        Collectors.toList())))));
        return all;
    }

    /** The addresses whose lift has not ended at this time. */
    Set<String> unexpired(Instant time) {
        return byGuard.values().stream()
                .flatMap(List::stream)
                .filter(lift -> time.isBefore(lift.until()))
                .map(Lift::address)
                .collect(Collectors.toSet());
    }

    /**
     * The same after an order that took something away: a copy is one of what stood there then, and whatever has that address
     * now is another thing. It serves one order.
     */
    public GuardLifts after(Instant order) {
        Map<String, List<Lift>> left = new HashMap<>();
        byGuard.forEach((name, lifts) ->
                left.put(name, lifts.stream().map(lift -> lift.after(order)).toList()));
        return new GuardLifts(left);
    }

    /**
     * When the first of those ends that a plan rests on, or the copy that people signed for with it is old.
     *
     * @param order of the plan
     */
    Optional<Instant> end(OrderEffects order) {
        return byGuard.values().stream()
                .flatMap(List::stream)
                .filter(lift -> order.of(OrderEffects.Kind.LIFT).contains(OrderEffects.liftKey(lift.address())))
                .map(Lift::end)
                .min(Comparator.naturalOrder());
    }
}
