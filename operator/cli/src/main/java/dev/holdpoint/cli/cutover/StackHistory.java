package dev.holdpoint.cli.cutover;

import dev.holdpoint.cli.clone.StackEntries;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.state.StateBackend;
import java.util.Optional;

/**
 * The facts of a cutover that only the ledger keeps: an enforcing stack no longer names its backend, and later applies replace the
 * imported state.
 *
 * @param backend of the stack's last version that observed
 * @param handedOver the state that Holdpoint began to enforce with; empty until the ledger has one
 */
record StackHistory(Optional<StateBackend> backend, Optional<StateMark> handedOver) {
    static StackHistory of(History ledger, String stack) {
        Optional<StateBackend> backend = Optional.empty();
        Optional<StateMark> newest = Optional.empty();
        Optional<StateMark> handedOver = Optional.empty();
        for (Proven proven : ledger.proven()) {
            Optional<StateBackend> observed = StackEntries.of(proven)
                    .filter(it -> it.name().equals(stack))
                    .flatMap(it -> StateBackend.of(it.spec()));
            if (observed.isPresent()) {
                backend = observed;
                handedOver = newest;
            } else if (proven.fact() instanceof ChangeEnded end
                    && end.order()
                            .filter(it -> it.place().stack().equals(stack))
                            .isPresent()
                    && end.state().isPresent()) {
                newest = end.state().map(it -> new StateMark(it.lineage(), it.serialAfter()));
                handedOver = handedOver.isPresent() ? handedOver : newest;
            }
        }
        return new StackHistory(backend, handedOver);
    }
}
