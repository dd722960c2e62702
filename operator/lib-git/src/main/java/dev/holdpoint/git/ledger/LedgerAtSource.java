package dev.holdpoint.git.ledger;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.LedgerReader;
import dev.holdpoint.ports.Stalled;
import java.util.Optional;

/**
 * Reads the ledger through briefly cached refs, but never raises an alarm on them, because the cluster may know a head
 * that was pushed since. A ledger that fails verification is read again from the source.
 */
public final class LedgerAtSource implements LedgerReader {
    private final LedgerReader recent;
    private final LedgerReader source;

    public LedgerAtSource(LedgerReader recent, LedgerReader source) {
        this.recent = recent;
        this.source = source;
    }

    @Override
    public History read(Optional<Sha256> known) {
        try {
            return recent.read(known);
        } catch (Stalled e) {
            return source.read(known);
        }
    }
}
