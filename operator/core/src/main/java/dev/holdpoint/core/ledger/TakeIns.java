package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Answers from a ledger which outside states and pull requests its imports and take-ins named. */
public record TakeIns(History history) {
    /**
     * An import or a take-in that stored its state.
     *
     * @param entry the number of the ledger entry that ended it
     * @param change as namespace/name
     */
    public record Named(long entry, String stack, String change, OutsideState outside) {}

    /** The pull requests that one stack waits for. */
    private static final class Waits {
        private final SortedSet<Long> numbers = new TreeSet<>();
        /** Those of take-ins since the last full apply that list their blocks, so that the next one shows whether it has their edits. */
        private final Set<Long> provable = new HashSet<>();

        private void add(long number, OrderEffects takeIn) {
            numbers.add(number);
            if (!takeIn.of(OrderEffects.Kind.STATE).isEmpty()) {
                provable.add(number);
            }
        }
    }

    /** The last import or take-in of a stack. Empty if it had none, or only an import under an earlier release. */
    public Optional<Named> last(String stack) {
        return history.proven().reversed().stream()
                .flatMap(proven -> named(proven).stream())
                .filter(named -> named.stack().equals(stack))
                .findFirst();
    }

    /** The pull requests that take-ins of a stack named, and that other applies still wait for. */
    public SortedSet<Long> awaited(String stack) {
        return awaited(stack, history.proven());
    }

    /** The same after these first entries. */
    public SortedSet<Long> awaited(String stack, List<Proven> entries) {
        Map<String, Waits> awaited = new HashMap<>();
        Set<String> paused = new HashSet<>();
        Set<String> lost = new HashSet<>();
        entries.forEach(proven -> follow(proven, awaited, paused, lost));
        return awaited.getOrDefault(stack, new Waits()).numbers;
    }

    /** The numbers of the entries that the answers rest on, which a checkpoint must carry. */
    Set<Long> decisive() {
        Map<String, Waits> awaited = new HashMap<>();
        Set<String> paused = new HashSet<>();
        Set<String> lost = new HashSet<>();
        Set<Long> numbers = new HashSet<>();
        for (Proven proven : history.proven()) {
            if (follow(proven, awaited, paused, lost)) {
                numbers.add(proven.entry().number());
            }
        }
        return numbers;
    }

    /**
     * Updates the awaited pull requests by stack, and returns whether the entry matters.
     *
     * @param paused the waiting stacks that were paused since
     * @param lost the waiting stacks whose backend was lost since
     */
    private boolean follow(Proven proven, Map<String, Waits> awaited, Set<String> paused, Set<String> lost) {
        paused.retainAll(awaited.keySet());
        lost.retainAll(awaited.keySet());
        Optional<Named> named = named(proven);
        if (named.isPresent()) {
            lost.remove(named.get().stack());
            named.get()
                    .outside()
                    .pullRequest()
                    .ifPresent(number -> awaited.computeIfAbsent(named.get().stack(), any -> new Waits())
                            .add(number, history.effects((ChangeEnded) proven.fact())));
            return true;
        }
        if (awaited.isEmpty()) {
            return false;
        }
        if (proven.fact() instanceof BackendRecorded backend && backend.mode().isLost()) {
            return awaited.containsKey(backend.stack()) && lost.add(backend.stack());
        }
        Fact fact = proven.fact() instanceof LedgerGap gap ? gap.pause() : proven.fact();
        if (fact instanceof Intervention entry && !entry.action().endsApply()) {
            List<String> stacks = awaited.keySet().stream()
                    .filter(it -> entry.coversAll() || it.equals(entry.stack()))
                    .toList();
            if (entry.action() == InterventionRequest.Action.PAUSE) {
                paused.addAll(stacks);
            } else {
                // The signer of a resume that covers all stacks, or ends another hold, may not know of the take-in.
                boolean endsPause = paused.removeAll(stacks);
                boolean endsLoss = lost.remove(entry.stack());
                if (!entry.coversAll() && !endsPause && !endsLoss) {
                    awaited.remove(entry.stack());
                }
            }
            return !stacks.isEmpty();
        }
        return proven.fact() instanceof ChangeEnded end
                && end.restoredFrom().isEmpty()
                && history.isFullApply(end)
                && end.order()
                        .flatMap(order -> history.approval(order.place()))
                        .filter(order -> merged(order, awaited))
                        .isPresent();
    }

    /**
     * An apply that undid nothing had the edits of every take-in. A change that no take-in named got its order only because the forge
     * showed all awaited pull requests as merged.
     */
    private static boolean merged(PlanApproved order, Map<String, Waits> awaited) {
        Waits waits = awaited.get(order.place().stack());
        if (waits == null) {
            return false;
        }
        Set<String> own = order.summed(OrderEffects.Kind.PULL_REQUEST);
        boolean named = waits.numbers.removeIf(number -> own.contains(number.toString()));
        if (order.summed(OrderEffects.Kind.UNDOES).isEmpty()) {
            waits.numbers.removeAll(waits.provable);
        }
        waits.provable.clear();
        if (!named || waits.numbers.isEmpty()) {
            awaited.remove(order.place().stack());
        }
        return true;
    }

    private static Optional<Named> named(Proven proven) {
        return proven.fact() instanceof ChangeEnded end
                ? end.outside()
                        .flatMap(outside -> end.order()
                                .map(order -> new Named(
                                        proven.entry().number(),
                                        order.place().stack(),
                                        end.subject().change(),
                                        outside)))
                : Optional.empty();
    }
}
