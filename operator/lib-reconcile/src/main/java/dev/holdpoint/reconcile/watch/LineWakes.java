package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.flow.LinePlace;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Look;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StackLine;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Wakes the changes that wait for the line of their stack when another one enters or leaves it, or when it stalls or moves again. */
public final class LineWakes implements Role {
    private final Role role;
    private final StackLine line;
    private final Consumer<InfrastructureChange> wake;

    /** By UID, the changes that blocked others when they were last seen. */
    private final BoundedCache<Boolean> blocking = new BoundedCache<>();

    /** By UID, the changes that stalled their stack when they were last seen. */
    private final BoundedCache<Boolean> stalling = new BoundedCache<>();

    public LineWakes(Role role, StackLine line, Consumer<InfrastructureChange> wake) {
        this.role = role;
        this.line = line;
        this.wake = wake;
    }

    @Override
    public String name() {
        return role.name();
    }

    @Override
    public Look look(InfrastructureChange change) {
        UnaryOperator<Duration> limit = wakeOthers(change);
        return role.look(change) instanceof Look.Waits(var delay, var rewording)
                ? new Look.Waits(limit.apply(delay), rewording)
                : Look.AFRESH;
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        return wakeOthers(change).apply(role.reconcile(change));
    }

    /** Returns a function that ends a delay when the change yields its place. */
    private UnaryOperator<Duration> wakeOthers(InfrastructureChange change) {
        String uid = change.getMetadata().getUid();
        LinePlace place = StackLine.placeOf(change);
        Instant now = line.clock().instant();
        boolean blocks = place.blocks(now);
        if (blocks != blocking.get(uid).orElse(false)) {
            line.others(
                            change,
                            other -> !ChangeObservation.of(other).hasEnded() && isConcerned(other.getStatus(), blocks))
                    .forEach(wake);
            blocking.put(uid, blocks);
        }
        boolean stalls = StackLine.stalls(change);
        // The others read this from the informer. If that lags, its event brings another reconcile.
        if (stalls != stalling.get(uid).orElse(false)
                && stalls == StackLine.stalledStacks(line.changes()).contains(ChangeGroup.stack(change))) {
            line.groupsBehind(change).forEach(wake);
            stalling.put(uid, stalls);
        }
        return again -> place.yieldsAt()
                .filter(any -> blocks)
                .map(end -> RequeueIntervals.until(end, now))
                .filter(left -> left.compareTo(again) < 0)
                .orElse(again);
    }

    /** A change that enters comes before only those whose pull request is not fully approved. */
    private static boolean isConcerned(ChangeStatus other, boolean entered) {
        return entered
                ? other.line != null && other.line.since == null
                : other.line != null || other.outdatedSince != null;
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        role.trouble(change, why, administrator);
    }
}
