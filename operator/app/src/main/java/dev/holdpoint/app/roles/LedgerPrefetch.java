package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.RoleDependencies;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps a standby's copy of each repository and its verified ledger up to date. A first fetch and the proof of a long ledger
 * can take minutes, which a takeover must not wait for. It writes nothing.
 */
final class LedgerPrefetch implements Runnable {
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final RoleDependencies parts;
    private final BooleanSupplier leading;
    private final RepositoryTasks<ChangeRepository> tasks;

    LedgerPrefetch(RoleDependencies parts, BooleanSupplier leading) {
        this.parts = parts;
        this.leading = leading;
        this.tasks = new RepositoryTasks<>(
                "prefetch", it -> it.getMetadata().getUid(), parts.ports().steady());
    }

    /** Returns once this replica leads. */
    @Override
    public void run() {
        try {
            while (!leading.getAsBoolean()) {
                tasks.run(
                        parts.lister().list(ChangeRepository.class),
                        it -> parts.ports().ledgers().apply(it).read(Optional.empty()));
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
