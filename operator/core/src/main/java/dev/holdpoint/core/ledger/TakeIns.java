package dev.holdpoint.core.ledger;

import java.util.Optional;

/** Answers from a ledger which outside states its imports and take-ins named. */
public record TakeIns(History history) {
    /**
     * An import or a take-in that stored its state.
     *
     * @param entry the number of the ledger entry that ended it
     * @param change as namespace/name
     */
    public record Named(long entry, String stack, String change, OutsideState outside) {}

    /** The last import or take-in of a stack. Empty if it had none, or only an import under an earlier release. */
    public Optional<Named> last(String stack) {
        return history.proven().reversed().stream()
                .flatMap(proven -> named(proven).stream())
                .filter(named -> named.stack().equals(stack))
                .findFirst();
    }

    static Optional<Named> named(Proven proven) {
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
