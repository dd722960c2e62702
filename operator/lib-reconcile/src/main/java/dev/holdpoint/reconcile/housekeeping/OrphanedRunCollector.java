package dev.holdpoint.reconcile.housekeeping;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.RunReports;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes runs that are no longer needed: those that have delivered everything, and those of changes that were deleted
 * before they ended and so are never reconciled again. Runs are listed before changes, so the runs of a new change are
 * never mistaken for orphans.
 */
public final class OrphanedRunCollector {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedRunCollector.class);

    /** Nobody waits for it but the quota of the namespaces. */
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final Grants grants;
    private final Runs runs;
    private final StateStore stateStore;
    private final Changes changes;
    private final RunReports reports;
    private final Throttle pace;

    public OrphanedRunCollector(
            Grants grants, Runs runs, StateStore stateStore, Clock steady, Changes changes, RunReports reports) {
        this.grants = grants;
        this.runs = runs;
        this.stateStore = stateStore;
        this.changes = changes;
        this.reports = reports;
        this.pace = new Throttle(steady, EVERY);
    }

    /** Removes runs, at most once a minute. */
    public void runs() {
        if (pace.isDue()) {
            removeRuns();
        }
    }

    /** Removes runs and grants, at most once a minute. */
    public void runsAndGrants() {
        if (pace.isDue()) {
            for (String uid : changes.absent(grants.changes())) {
                drop(uid);
            }
            removeRuns();
        }
    }

    /** One that cannot be dropped keeps no other. */
    private void drop(String uid) {
        try {
            grants.drop(uid);
            LOG.info("orphan={} dropped=grant", uid);
        } catch (Unavailable | Stalled e) {
            LOG.warn("orphan={} kept=grant why={}", uid, e.getMessage());
        }
    }

    private void removeRuns() {
        runs.discardSpent(reports::isSpent);
        List<Runs.Left> left = runs.left();
        Set<String> all = new TreeSet<>();
        left.forEach(run -> all.add(run.changeUid()));
        changes.absent(all).forEach(uid -> remove(uid, left));
    }

    private void remove(String uid, List<Runs.Left> left) {
        try {
            runs.discard(uid);
            List<Runs.Left> applies = left.stream()
                    .filter(run ->
                            run.kind() == RunKind.APPLY && run.changeUid().equals(uid))
                    .toList();
            if (!applies.isEmpty() && applies.stream().noneMatch(this::mayHoldTheLock)) {
                runs.discardEndedApply(uid);
            }
            LOG.info("orphan={} discarded=runs", uid);
        } catch (Unavailable | Stalled e) {
            // One stack that cannot be read keeps nothing of the others.
            LOG.warn("orphan={} kept why={}", uid, e.getMessage());
        }
    }

    /** Whoever has to find out what became of a held lock needs all that is left of the run. */
    private boolean mayHoldTheLock(Runs.Left run) {
        return stateStore
                .find(run.stack())
                .flatMap(state -> new StateView(state).lock())
                .filter(lock -> run.change().equals(lock.change))
                .isPresent();
    }
}
