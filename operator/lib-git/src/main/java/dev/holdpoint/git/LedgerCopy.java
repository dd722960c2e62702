package dev.holdpoint.git;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eclipse.jgit.lib.ObjectId;

/** The ledger's branch in a local copy of its own, which follows the polls of the other refs. */
final class LedgerCopy {
    static final RefScope SCOPE = new RefScope(List.of(RefNames.LEDGER), List.of(), true);

    /** Own commits are stored only temporarily, so they are fetched after this time. */
    private static final Duration UNFETCHED = Duration.ofMinutes(5);

    private final JGitRepository repository;
    private final LongSupplier clock;
    private volatile Optional<String> pushed = Optional.empty();
    private volatile long fetchedAt;

    /** The commit that was fetched last. */
    private volatile Optional<String> at = Optional.empty();

    LedgerCopy(JGitRepository repository, LongSupplier clock) {
        this.clock = clock;
        this.fetchedAt = clock.getAsLong();
        this.repository = repository;
    }

    JGitRepository repository() {
        return repository;
    }

    /** Fetches the ledger if it has moved. It may have moved again since it was listed. */
    Refs follow(Refs listed) throws IOException {
        Optional<String> tip = listed.at(RefNames.LEDGER);
        QuarantineStore store = repository.store();
        if (tip.isEmpty()
                || (tip.equals(pushed) && clock.getAsLong() - fetchedAt < UNFETCHED.toNanos())
                || (tip.equals(at) && store.trusted().getObjectDatabase().has(ObjectId.fromString(tip.get())))) {
            return listed;
        }
        pushed = Optional.empty();
        at = repository.fetch().at(RefNames.LEDGER);
        fetchedAt = clock.getAsLong();
        // No untrusted ref is fetched there, so nothing else removes the objects that appends have written.
        store.allowance();
        return listed.after(List.of(new RefMove(RefNames.LEDGER, tip, at)));
    }

    void pushed(RefMove move) {
        if (move.ref().equals(RefNames.LEDGER)) {
            pushed = move.to();
        }
    }
}
