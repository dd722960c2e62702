package dev.holdpoint.git;

import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Refs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.lib.ObjectId;

/** The ledger's branch in a local copy of its own, which follows the polls of the other refs. */
final class LedgerCopy {
    static final RefScope SCOPE = new RefScope(List.of(LedgerFolder.BRANCH), List.of(), true);

    private final JGitRepository repository;

    /** The commit that was fetched last. */
    private volatile Optional<String> at = Optional.empty();

    LedgerCopy(JGitRepository repository) {
        this.repository = repository;
    }

    JGitRepository repository() {
        return repository;
    }

    /** Fetches the ledger if it has moved. It may have moved again since it was listed. */
    Refs follow(Refs listed) throws IOException {
        Optional<String> tip = listed.at(LedgerFolder.BRANCH);
        QuarantineStore store = repository.store();
        if (tip.isEmpty()
                || (tip.equals(at) && store.trusted().getObjectDatabase().has(ObjectId.fromString(tip.get())))) {
            return listed;
        }
        at = repository.fetch().at(LedgerFolder.BRANCH);
        // No untrusted ref is fetched there, so nothing else removes the objects that appends have written.
        store.allowance();
        return listed.after(List.of(new RefMove(LedgerFolder.BRANCH, tip, at)));
    }
}
