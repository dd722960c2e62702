package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.RequeueIntervals;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The changes whose pull requests {@link ForgePoller} follows. Thread-safe. */
final class WatchedChanges {
    /** Every open change is reconciled more often than this, and then watched again; a deleted one drops out. */
    static final Duration WATCHED_FOR = RequeueIntervals.IDLE.multipliedBy(3);

    private final Clock clock;
    private final Map<String, Watched> byUid = new ConcurrentHashMap<>();

    static final class Watched {
        final InfrastructureChange change;
        final Forge forge;
        final Set<Long> numbers = ConcurrentHashMap.newKeySet();
        volatile Instant read = Instant.MAX;
        volatile boolean updated;
        private volatile Instant until = Instant.MAX;

        private Watched(InfrastructureChange change, Forge forge) {
            this.change = change;
            this.forge = forge;
        }

        String uid() {
            return change.getMetadata().getUid();
        }
    }

    WatchedChanges(Clock clock) {
        this.clock = clock;
    }

    /** The change counts as read now. */
    void register(InfrastructureChange change, Forge forge, Set<Long> numbers) {
        Instant now = clock.instant();
        byUid.compute(change.getMetadata().getUid(), (uid, known) -> {
            Watched one =
                    known != null && known.forge.equals(forge) ? known : new Watched(PrunedItemStore.of(change), forge);
            one.numbers.addAll(numbers);
            one.until = now.plus(WATCHED_FOR);
            one.read = now;
            one.updated = false;
            return one;
        });
    }

    Optional<Watched> find(InfrastructureChange change) {
        return Optional.ofNullable(byUid.get(change.getMetadata().getUid()));
    }

    /** Finds a change and keeps watching it. */
    Optional<Watched> renew(InfrastructureChange change) {
        Optional<Watched> one = find(change);
        one.ifPresent(it -> it.until = clock.instant().plus(WATCHED_FOR));
        return one;
    }

    Optional<Watched> remove(InfrastructureChange change) {
        return Optional.ofNullable(byUid.remove(change.getMetadata().getUid()));
    }

    void removeLapsed() {
        Instant now = clock.instant();
        byUid.values().removeIf(one -> one.until.isBefore(now));
    }

    List<Watched> on(Forge forge) {
        return byUid.values().stream().filter(one -> one.forge.equals(forge)).toList();
    }

    Stream<Forge> forges() {
        return byUid.values().stream().map(one -> one.forge);
    }

    Set<String> uids() {
        return byUid.keySet();
    }
}
