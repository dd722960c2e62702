package dev.holdpoint.reconcile.settings;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Alarms;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Raises an alarm when a ledger fails verification. Nothing is applied then, and there may be no change to report it
 * on.
 */
public final class LedgerAlarm {
    private final Function<ChangeRepository, Repository> repositories;
    private final Alarms alarms;

    public LedgerAlarm(Function<ChangeRepository, Repository> repositories, Alarms alarms) {
        this.repositories = repositories;
        this.alarms = alarms;
    }

    /**
     * Reads a ledger.
     *
     * @param reading throws {@link Stalled} if the ledger does not hold, or if Git lets nobody read it
     * @throws Stalled as it does
     */
    public History read(ChangeRepository repository, Supplier<History> reading) {
        try {
            History history = reading.get();
            alarms.over(repository);
            return history;
        } catch (Stalled e) {
            // Where Git is what stalls, it says so again here, and nothing is known of the ledger.
            repositories.apply(repository).fetch();
            alarms.raise(repository, e.getMessage());
            throw e;
        }
    }
}
