package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.attestor.housekeeping.PauseRecorder;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Ports;
import java.util.List;
import java.util.function.Supplier;

/** Replaces the attestor's snapshots of Git and of the forges, before a batch of ledger entries is decided. */
record NewRead(Ports ports, ReviewReader reviews, PauseRecorder pauses) {
    /** Forges limit concurrent requests. Further pull requests are read in turn. */
    private static final int MOST_PREFETCHED = 4;

    Repository of(ChangeRepository spec, List<ForgeFacts> expected) {
        reviews.observeAnew();
        Supplier<Repository> fetched = Concurrently.start(() -> fetch(spec));
        Concurrently.prefetch(expected.stream()
                .distinct()
                .limit(MOST_PREFETCHED)
                .<Runnable>map(facts -> () -> facts.prefetch(reviews.observed(spec)))
                .toList());
        return fetched.get();
    }

    private Repository fetch(ChangeRepository spec) {
        Repository repository = ports.repositories().apply(spec);
        // Or a series of releases could keep a pause out of the ledger.
        if (repository.isPolled() && !pauses.recordNew(spec, repository.fetch())) {
            throw new Lagging("a request to pause or resume applies is being recorded");
        }
        return repository;
    }
}
