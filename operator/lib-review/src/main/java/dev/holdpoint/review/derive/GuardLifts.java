package dev.holdpoint.review.derive;

import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
    Map<String, Map<String, GuardExemption>> addresses() {
        Map<String, Map<String, GuardExemption>> all = new HashMap<>();
        byGuard.forEach((name, lifts) -> {
            Map<String, GuardExemption> lifted = new HashMap<>();
            lifts.forEach(lift ->
                    lifted.merge(lift.address(), new GuardExemption(lift.since(), lift.backup()), GuardLifts::both));
            all.put(name, lifted);
        });
        return all;
    }

    /** Signed twice, with two ends or two copies, it is lifted since the earlier one, and the newer copy counts. */
    private static GuardExemption both(GuardExemption one, GuardExemption other) {
        return new GuardExemption(
                one.since().isBefore(other.since()) ? one.since() : other.since(),
                Stream.of(one, other)
                        .flatMap(lifted -> lifted.backup().stream())
                        .max(Comparator.comparing(TestedBackup::taken).thenComparing(TestedBackup::copy)));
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
     * @param addresses that the plan touches under a guard; all lifts count when none of them is lifted itself
     */
    Optional<Instant> end(Set<String> addresses) {
        List<Lift> all = byGuard.values().stream().flatMap(List::stream).toList();
        List<Lift> used =
                all.stream().filter(lift -> addresses.contains(lift.address())).toList();
        return (used.isEmpty() ? all : used).stream().map(Lift::end).min(Comparator.naturalOrder());
    }
}
