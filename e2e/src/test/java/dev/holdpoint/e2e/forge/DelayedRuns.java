package dev.holdpoint.e2e.forge;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.Delayed;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The informers of Jobs and pods. Like the real ones, they leave a pod that they lack to the API server. */
final class DelayedRuns implements RunLookup {
    private final PendingRuns server;
    private final Delayed<PendingRuns> stored;
    private boolean late;

    DelayedRuns(PendingRuns server, Clock clock) {
        this.server = server;
        this.stored = new Delayed<>(clock, server.copy());
    }

    /** Wakes the changes whose runs are reported late. */
    void refresh(Duration lag, Consumer<String> wake) {
        PendingRuns before = stored.get();
        stored.update(server.copy(), lag);
        if (late) {
            server.changesThatDiffer(before, stored.get()).forEach(wake);
        }
        late = !lag.isZero();
    }

    private PendingRuns shown() {
        return late ? stored.get() : server;
    }

    @Override
    public Optional<Runs.Observation> find(RunKind kind, String asker, String changeUid, int round) {
        return shown().find(kind, asker, changeUid, round);
    }

    @Override
    public List<Runs.UnderWay> underWay(RunKind kind, String asker) {
        return shown().underWay(kind, asker);
    }

    @Override
    public boolean podExists(String podUid) {
        return shown().podExists(podUid) || server.podExists(podUid);
    }
}
