package dev.holdpoint.ports.git;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the ledger of a repository. Everybody may; only the attestor holds a {@link Ledger}, which can append. */
public interface LedgerReader {
    /**
     * Reads the ledger now, uncached, and proves links, numbers, signatures and attachments. A role reads it from the last
     * checkpoint on.
     *
     * @param known a head that the chain must contain, as StackState remembers it; empty when nothing is known yet
     * @throws Stalled if a link does not hold, or the known head is not in it (rewritten, cut or rolled back)
     */
    History read(Optional<Sha256> known);

    /** The same from refs that the caller has just fetched. The remote is asked again only if they are behind. */
    default History read(Refs fetched, Optional<Sha256> known) {
        return read(known);
    }

    /**
     * All entries, newest first, also those that a checkpoint left out. The cost grows with how many are consumed. A reader that
     * starts at a checkpoint must override this.
     */
    default Stream<Entry> newestFirst() {
        return read(Optional.empty()).entries().reversed().stream();
    }
}
