package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.LedgerHeads;
import java.util.Optional;

/**
 * What all stacks have seen of a ledger, before an entry is written into it. A standing rule is used up by all stacks together,
 * so a ledger that was rolled back to the last entry of one would give it the uses of the others again. And a stack that
 * remembers an entry of such a ledger could not go on when the right one is put back.
 */
final class SeenByOthers {
    private final Ports ports;

    SeenByOthers(Ports ports) {
        this.ports = ports;
    }

    /** @throws Stalled if the ledger lacks what some stack has seen of it */
    void demand(ChangeContext context) {
        for (StackState state : ports.stateStore().all()) {
            Optional<Sha256> head = LedgerHeads.of(state);
            String stack = state.getSpec().stack;
            if (head.isPresent()
                    && !context.history().contains(head.get())
                    && isOf(context.settings().repository(), stack)) {
                LedgerHeads.read(context.ledger(), stack, head.get());
            }
        }
    }

    /** One URL has one ledger, however many ChangeRepositories name it. */
    private boolean isOf(ChangeRepository repository, String stack) {
        return ports.settings()
                .stack(stack)
                .flatMap(its -> ports.settings().repository(its.getSpec().repository))
                .filter(its -> its.getSpec().url.equals(repository.getSpec().url))
                .isPresent();
    }
}
