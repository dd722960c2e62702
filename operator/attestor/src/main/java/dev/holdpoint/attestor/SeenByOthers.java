package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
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

    private final Lister cache;
    private volatile boolean listed;

    SeenByOthers(SettingsSource settings, StateStore stateStore, Lister cache) {
        this.cache = cache;
        this.settings = settings;
        this.stateStore = stateStore;
    }

    /**
     * Only the first append lists the states at the API server, because the cache may lack the last notes of the previous
     * attestor. This process writes all later notes, and its reader refuses a ledger that lost an entry.
     *
     * @throws Stalled if the ledger lacks what some stack has seen of it
     */
    void demand(ChangeContext context) {
        for (StackState state : listed ? cache.list(StackState.class) : stateStore.all()) {
            Optional<Sha256> head = LedgerHeads.of(state);
            String stack = state.getSpec().stack;
            if (head.isPresent()
                    && !context.history().contains(head.get())
                    && isOf(context.settings().repository(), stack)) {
                LedgerHeads.read(context.ledger(), stack, head.get());
            }
        }
        listed = true;
    }

    /** One URL has one ledger, however many ChangeRepositories name it. */
    private boolean isOf(ChangeRepository repository, String stack) {
        return cache.find(InfrastructureStack.class, stack)
                .or(() -> settings.stack(stack))
                .map(its -> its.getSpec().repository)
                .flatMap(name -> cache.find(ChangeRepository.class, name).or(() -> settings.repository(name)))
                .filter(its -> its.getSpec().url.equals(repository.getSpec().url))
                .isPresent();
    }
}
