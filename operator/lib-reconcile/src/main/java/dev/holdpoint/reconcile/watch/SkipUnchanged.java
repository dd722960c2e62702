package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Skips the periodic reconcile of a pull request while neither it nor its change has been updated. This spares the forge's rate limit. */
public final class SkipUnchanged implements Role {
    private final Role role;
    private final ForgePoller poller;

    private final Function<InfrastructureChange, String> versions;

    /** By UID, the version for which the last reconcile had nothing left to do. */
    private final BoundedCache<String> done = new BoundedCache<>();

    /**
     * @param role calls {@link ForgePoller#watch} before it reads a pull request
     * @param versions gives another text whenever the pull request may need an update
     */
    public SkipUnchanged(Role role, ForgePoller poller, Function<InfrastructureChange, String> versions) {
        this.versions = versions;
        this.role = role;
        this.poller = poller;
    }

    @Override
    public String name() {
        return role.name();
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        String uid = change.getMetadata().getUid();
        String version = versions.apply(change);
        if (done.get(uid).equals(Optional.of(version)) && poller.isQuiet(change)) {
            return RequeueIntervals.IDLE;
        }
        done.forget(uid);
        poller.markUnread(change);
        Duration again = role.reconcile(change);
        // An ended change waits for Git, which the forge does not report.
        if (again.equals(RequeueIntervals.IDLE)
                && change.getStatus() != null
                && !Phases.stage(change.getStatus().phase).isEnd()) {
            done.put(uid, version);
        }
        return again;
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        role.trouble(change, why, administrator);
    }
}
