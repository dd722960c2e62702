package dev.holdpoint.ports;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import java.util.Optional;

/** Reads the ledger of a repository. Everybody may; only the attestor holds a {@link Ledger}, which can append. */
public interface LedgerReader {
    /**
     * Reads the whole chain now, uncached, and proves links, numbers, signatures and attachments.
     *
     * @param known a head that the chain must contain, as StackState remembers it; empty when nothing is known yet
     * @throws Stalled if a link does not hold, or the known head is not in it (rewritten, cut or rolled back)
     */
    History read(Optional<Sha256> known);

    /** The same from refs that the caller has just fetched. The remote is asked again only if they are behind. */
    default History read(Refs fetched, Optional<Sha256> known) {
        return read(known);
    }
}
