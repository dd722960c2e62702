package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/** Skips the periodic reconcile of a pull request while neither it nor its change has been updated. This spares the forge's rate limit. */
public final class SkipUnchanged {
    private final ForgePoller poller;

    private final Function<InfrastructureChange, String> versions;

    /** By UID, the version for which the last reconcile had nothing left to do. */
    private final BoundedCache<String> done = new BoundedCache<>();

    /** @param versions gives another text whenever the pull request may need an update */
    public SkipUnchanged(ForgePoller poller, Function<InfrastructureChange, String> versions) {
        this.versions = versions;

        this.poller = poller;
    }

    public boolean isUnchanged(InfrastructureChange change) {
        return done.get(change.getMetadata().getUid())
                        .filter(it -> it.equals(versions.apply(change)))
                        .isPresent()
                && poller.isQuiet(change);
    }

    /** @param update calls {@link ForgePoller#watch} before it reads a pull request */
    public Duration unless(InfrastructureChange change, Supplier<Duration> update) {
        String uid = change.getMetadata().getUid();
        if (isUnchanged(change)) {
            return RequeueIntervals.IDLE;
        }
        done.forget(uid);
        poller.markUnread(change);
        Duration again = update.get();
        // An ended change waits for Git, which the forge does not report.
        if (again.equals(RequeueIntervals.IDLE)
                && change.getStatus() != null
                && !Phases.stage(change.getStatus().phase).isEnd()) {
            done.put(uid, versions.apply(change));
        }
        return again;
    }
}
