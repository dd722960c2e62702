package dev.holdpoint.git.ledger;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.ServerTime;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Refs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses to append while the local clock is ahead of the cluster's. An entry cannot be taken back, and all later ones
 * would carry its time, by which votes, lifts and auto-approval rules are judged.
 */
public final class PunctualLedger implements Ledger {
    private static final Duration AHEAD = Duration.ofMinutes(1);

    private final Ledger ledger;
    private final ServerTime server;

    public PunctualLedger(Ledger ledger, ServerTime server) {
        this.ledger = ledger;
        this.server = server;
    }

    @Override
    public History read(Optional<Sha256> known) {
        return ledger.read(known);
    }

    @Override
    public History read(Refs fetched, Optional<Sha256> known) {
        return ledger.read(fetched, known);
    }

    @Override
    public Optional<History> append(History after, List<Draft> drafts) {
        drafts.forEach(draft -> demandPunctual(draft.time()));
        return ledger.append(after, drafts);
    }

    @Override
    public Optional<History> checkpoint(Instant now, CheckpointNeeds needs) {
        demandPunctual(now);
        return ledger.checkpoint(now, needs);
    }

    @Override
    public Stream<Entry> newestFirst() {
        return ledger.newestFirst();
    }

    @Override
    public Ledger afresh() {
        return new PunctualLedger(ledger.afresh(), server);
    }

    private void demandPunctual(Instant now) {
        Instant there = server.now()
                .orElseThrow(() ->
                        new Stalled("nothing is written into the ledger, because the API server did not report its"
                                + " time: check that no proxy removes the Date header from its responses"));
        if (now.isAfter(there.plus(AHEAD))) {
            throw new Stalled(
                    "nothing is written into the ledger, because the clock of the attestor's node is ahead: it says "
                            + now + ", the API server's says " + there
                            + ". Check that NTP runs on both nodes; the attestor resumes when the clocks agree");
        }
    }
}
