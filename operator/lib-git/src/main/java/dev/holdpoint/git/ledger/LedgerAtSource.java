package dev.holdpoint.git.ledger;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.LedgerReader;
import dev.holdpoint.ports.Refs;
import dev.holdpoint.ports.Repository;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the ledger through briefly cached refs, but never raises an alarm on them, because the cluster may know a head
 * that was pushed since. The source is asked when the cached refs are behind.
 */
public final class LedgerAtSource implements LedgerReader {

    private final Repository recent;
    private final LedgerReader source;

    public LedgerAtSource(Repository recent, LedgerReader source) {
        this.recent = recent;
        this.source = source;
    }

    @Override
    public History read(Optional<Sha256> known) {
        return source.read(recent.fetch(), known);
    }

    @Override
    public History read(Refs fetched, Optional<Sha256> known) {
        return source.read(fetched, known);
    }

    @Override
    public Stream<Entry> newestFirst() {
        return source.newestFirst();
    }
}
