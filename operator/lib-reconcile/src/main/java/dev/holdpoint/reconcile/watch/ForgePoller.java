package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.RequeueIntervals;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wakes the changes whose pull requests changed on the forge. One request covers all pull requests of a repository. */
public final class ForgePoller implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ForgePoller.class);

    /** Every open change is reconciled more often than this, and then watched again; a deleted one drops out. */
    private static final Duration WATCHED_FOR = RequeueIntervals.IDLE.multipliedBy(3);

    private final Consumer<InfrastructureChange> wake;
    private final Clock clock;
    private final Map<String, Watched> watched = new ConcurrentHashMap<>();
    private final Map<Forge, Instant> cursors = new HashMap<>();
    private final Set<Forge> failing = new HashSet<>();

    private record Watched(InfrastructureChange change, Forge forge, long number, Instant until) {}

    public ForgePoller(Consumer<InfrastructureChange> wake, Clock clock) {
        this.wake = wake;
        this.clock = clock;
    }

    /** Call this before reading the pull request, so that no later update is missed. */
    public void watch(InfrastructureChange change, Forge forge, long number) {
        watched.put(
                change.getMetadata().getUid(),
                new Watched(
                        PrunedItemStore.of(change),
                        forge,
                        number,
                        clock.instant().plus(WATCHED_FOR)));
    }

    /** Keeps watching a change; returns false if it is not watched. */
    public boolean renew(InfrastructureChange change) {
        Instant until = clock.instant().plus(WATCHED_FOR);
        return watched.computeIfPresent(
                        change.getMetadata().getUid(),
                        (uid, one) -> new Watched(one.change(), one.forge(), one.number(), until))
                != null;
    }

    public void forget(InfrastructureChange change) {
        watched.remove(change.getMetadata().getUid());
    }

    @Override
    public void run() {
        Instant now = clock.instant();
        watched.values().removeIf(one -> one.until().isBefore(now));
        Map<Forge, List<Watched>> byForge = watched.values().stream().collect(Collectors.groupingBy(Watched::forge));
        cursors.keySet().retainAll(byForge.keySet());
        failing.retainAll(byForge.keySet());
        byForge.forEach(this::poll);
    }

    /** All changes are woken at the first poll, and when the forge fails or recovers, so that their status says so. */
    private void poll(Forge forge, List<Watched> changes) {
        Optional<Instant> since = Optional.ofNullable(cursors.get(forge));
        try {
            Forge.Activity activity = forge.activity(since);
            cursors.put(forge, activity.cursor());
            boolean all = failing.remove(forge) || since.isEmpty();
            // Read again: a change that came during the request may have an update in its response.
            watched.values().stream()
                    .filter(one -> one.forge().equals(forge)
                            && (all || activity.changed().contains(one.number())))
                    .forEach(one -> wake.accept(one.change()));
        } catch (Unavailable | Stalled e) {
            if (failing.add(forge)) {
                LOG.warn("forge={} unavailable={}", forge.address(), e.getMessage());
                changes.forEach(one -> wake.accept(one.change()));
            }
        }
    }
}
