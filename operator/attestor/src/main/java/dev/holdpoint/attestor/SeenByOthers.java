package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.StateStore;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.LedgerHeads;
import java.util.Optional;

/**
 * Checks, before an append, that the ledger contains the heads that all its stacks have seen. All stacks share an
 * auto-approval rule's use count, so a ledger rolled back to one stack's last entry would restore the uses that the
 * others spent. A stack that remembered an entry of such a ledger would also be stuck once the right ledger was
 * restored.
 */
final class SeenByOthers {
    private final SettingsSource settings;
    private final StateStore stateStore;

    SeenByOthers(SettingsSource settings, StateStore stateStore) {
        this.settings = settings;
        this.stateStore = stateStore;
    }

    /** @throws Stalled if the ledger lacks what some stack has seen of it */
    void demand(ChangeContext context) {
        for (StackState state : stateStore.all()) {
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
        return settings.stack(stack)
                .flatMap(its -> settings.repository(its.getSpec().repository))
                .filter(its -> its.getSpec().url.equals(repository.getSpec().url))
                .isPresent();
    }
}
