package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.attestor.housekeeping.PauseRecorder;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Ports;

/** Replaces the attestor's snapshots of Git and of the forges, before a batch of ledger entries is decided. */
record NewRead(Ports ports, ReviewReader reviews, PauseRecorder pauses) {
    Repository of(ChangeRepository spec) {
        reviews.observeAnew();
        Repository repository = ports.repositories().apply(spec);
        // Or a series of releases could keep a pause out of the ledger.
        if (repository.isPolled() && !pauses.recordNew(spec, repository.fetch())) {
            throw new Lagging("a request to pause or resume applies is being recorded");
        }
        return repository;
    }
}
