package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.RequeueIntervals;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes the changes whose pull requests changed on the forge, and tells the others that they need not ask it. One poll covers all
 * pull requests of a repository, so the cost of idle changes does not grow with their number.
 */
public final class ForgePoller implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ForgePoller.class);

    /** Every open change is reconciled more often than this, and then watched again; a deleted one drops out. */
    private static final Duration WATCHED_FOR = RequeueIntervals.IDLE.multipliedBy(3);

    /** A forge may not report every update, so at this interval one change is read again: the one unread for longest. */
    private static final Duration REREAD_INTERVAL = Duration.ofMinutes(1);

    /** A shorter outage loses no update, and must not make every change read its pull request again. */
    private static final Duration SHORT_OUTAGE = Duration.ofSeconds(30);

    private final Consumer<InfrastructureChange> wake;
    private final Clock clock;
    private final RepositoryTasks<Forge> tasks;
    private final Map<String, Watched> watched = new ConcurrentHashMap<>();
    private final Map<String, Subscriber> subscribers = new ConcurrentHashMap<>();
    private final Map<Forge, Feed> feeds = new ConcurrentHashMap<>();
    private final Lock polling = new ReentrantLock();
    private final AtomicBoolean requested = new AtomicBoolean();
    private final Lock requestedPoll = new ReentrantLock();

    /**
     * What happened on a repository.
     *
     * @param all the subscriber is new, so any pull request may have changed
     * @param changed the numbers of pull requests, new ones included
     */
    public record Update(boolean all, Set<Long> changed) {}

    private static final class Watched {
        final InfrastructureChange change;
        final Forge forge;
        final Set<Long> numbers = ConcurrentHashMap.newKeySet();
        volatile Instant until = Instant.MAX;
        volatile Instant read = Instant.MAX;
        volatile boolean updated;

        Watched(InfrastructureChange change, Forge forge) {
            this.change = change;
            this.forge = forge;
        }
    }

    private static final class Subscriber {
        final Forge forge;
        final Set<Long> undelivered = new HashSet<>();
        boolean isNew = true;
        volatile Consumer<Update> consumer;
        volatile Instant until;

        Subscriber(Forge forge) {
            this.forge = forge;
        }
    }

    /** The state of polling one forge. */
    private static final class Feed {
        Optional<Instant> cursor = Optional.empty();
        Optional<Instant> failingSince = Optional.empty();
        Instant nextReread = Instant.MIN;

        /** Until then, a change without an update counts as unchanged. */
        volatile Instant trustedUntil = Instant.MIN;
    }

    public ForgePoller(Consumer<InfrastructureChange> wake, Clock clock) {
        this.wake = wake;
        this.clock = clock;
        this.tasks = new RepositoryTasks<>("forges", forge -> forge, clock);
    }

    /** Call this before reading the pull request, so that no later update is missed. A change can have several. */
    public void watch(InfrastructureChange change, Forge forge, long number) {
        Instant now = clock.instant();
        watched.compute(change.getMetadata().getUid(), (uid, known) -> {
            Watched one =
                    known != null && known.forge.equals(forge) ? known : new Watched(PrunedItemStore.of(change), forge);
            one.numbers.add(number);
            one.until = now.plus(WATCHED_FOR);
            one.read = now;
            one.updated = false;
            return one;
        });
    }

    /** Keeps watching a change; returns false if it is not watched. */
    public boolean renew(InfrastructureChange change) {
        Optional<Watched> one = find(change);
        one.ifPresent(it -> it.until = clock.instant().plus(WATCHED_FOR));
        return one.isPresent();
    }

    /** Whether polling works and has shown no update since the last {@link #watch}. Keeps watching the change. */
    public boolean isQuiet(InfrastructureChange change) {
        return renew(change)
                && find(change)
                        .filter(one -> !one.updated)
                        .map(one -> feeds.get(one.forge))
                        .filter(feed -> clock.instant().isBefore(feed.trustedUntil))
                        .isPresent();
    }

    /** The change is not quiet again before its next {@link #watch}. */
    void markUnread(InfrastructureChange change) {
        find(change).ifPresent(one -> one.updated = true);
    }

    public void forget(InfrastructureChange change) {
        watched.remove(change.getMetadata().getUid());
    }

    private Optional<Watched> find(InfrastructureChange change) {
        return Optional.ofNullable(watched.get(change.getMetadata().getUid()));
    }

    /**
     * Reports all activity of a repository. A subscription lapses unless this is called again within half an hour.
     *
     * @param consumer gets the same update again at the next poll if it throws
     */
    public void subscribe(String key, Forge forge, Consumer<Update> consumer) {
        subscribers.compute(key, (same, known) -> {
            Subscriber one = known != null && known.forge.equals(forge) ? known : new Subscriber(forge);
            one.consumer = consumer;
            one.until = clock.instant().plus(WATCHED_FOR);
            return one;
        });
    }

    /** Starts a poll in the background. Calls that arrive within the next second share one more poll. */
    public void pollSoon() {
        if (!requested.getAndSet(true)) {
            Thread.startVirtualThread(this::pollOnRequest);
        }
    }

    private void pollOnRequest() {
        requestedPoll.lock();
        try {
            requested.set(false);
            run();
            Thread.sleep(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("forge poll bug", e);
        } finally {
            requestedPoll.unlock();
        }
    }

    @Override
    public void run() {
        polling.lock();
        try {
            Instant now = clock.instant();
            watched.values().removeIf(one -> one.until.isBefore(now));
            subscribers.values().removeIf(one -> one.until.isBefore(now));
            Set<Forge> forges = new HashSet<>();
            watched.values().forEach(one -> forges.add(one.forge));
            subscribers.values().forEach(one -> forges.add(one.forge));
            feeds.keySet().retainAll(forges);
            tasks.run(forges, forge -> poll(forge, feeds.computeIfAbsent(forge, any -> new Feed())));
        } finally {
            polling.unlock();
        }
    }

    /** All changes are woken at the first poll, and when the forge fails or recovers, so that their status says so. */
    private void poll(Forge forge, Feed feed) {
        Forge.Activity activity;
        try {
            activity = forge.activity(feed.cursor);
        } catch (Unavailable | Stalled e) {
            failed(forge, feed, e);
            return;
        }
        boolean first = feed.cursor.isEmpty();
        boolean recovered = feed.failingSince.isPresent();
        // Listed after the request: a change that came during it may have an update in its response.
        List<Watched> changes = changesOf(forge);
        Optional<Watched> due = dueForReread(changes, feed);
        Predicate<Watched> updated = one ->
                first || due.equals(Optional.of(one)) || one.numbers.stream().anyMatch(activity.changed()::contains);
        changes.stream().filter(updated).forEach(one -> one.updated = true);
        feed.cursor = Optional.of(activity.cursor());
        feed.failingSince = Optional.empty();
        feed.trustedUntil = clock.instant().plus(RequeueIntervals.IDLE);
        changes.stream().filter(one -> recovered || updated.test(one)).forEach(one -> wake.accept(one.change));
        subscribers.forEach((key, subscriber) -> {
            if (subscriber.forge.equals(forge)) {
                deliver(key, subscriber, activity.changed());
            }
        });
        try {
            forge.keepStatuses();
        } catch (Unavailable | Stalled e) {
            LOG.warn("forge={} statuses={}", forge.address(), e.getMessage());
        }
    }

    private void failed(Forge forge, Feed feed, RuntimeException failure) {
        Instant now = clock.instant();
        boolean began = feed.failingSince.isEmpty();
        if (began) {
            LOG.warn("forge={} unavailable={}", forge.address(), failure.getMessage());
            feed.failingSince = Optional.of(now);
        }
        boolean lasts = failure instanceof Stalled
                || !now.isBefore(feed.failingSince.orElseThrow().plus(SHORT_OUTAGE));
        boolean distrusted = lasts && !feed.trustedUntil.equals(Instant.MIN);
        if (distrusted) {
            feed.trustedUntil = Instant.MIN;
        }
        if (began || distrusted) {
            changesOf(forge).forEach(one -> wake.accept(one.change));
        }
    }

    private List<Watched> changesOf(Forge forge) {
        return watched.values().stream().filter(one -> one.forge.equals(forge)).toList();
    }

    private Optional<Watched> dueForReread(List<Watched> changes, Feed feed) {
        Instant now = clock.instant();
        if (now.isBefore(feed.nextReread)) {
            return Optional.empty();
        }
        feed.nextReread = now.plus(REREAD_INTERVAL);
        return changes.stream()
                .filter(one -> !one.updated && one.read.isBefore(now.minus(RequeueIntervals.IDLE)))
                .min(Comparator.comparing(one -> one.read));
    }

    private static void deliver(String key, Subscriber subscriber, Set<Long> changed) {
        subscriber.undelivered.addAll(changed);
        if (subscriber.isNew || !subscriber.undelivered.isEmpty()) {
            try {
                subscriber.consumer.accept(new Update(subscriber.isNew, Set.copyOf(subscriber.undelivered)));
                subscriber.isNew = false;
                subscriber.undelivered.clear();
            } catch (RuntimeException e) {
                LOG.warn("subscriber={} not done: {}", key, e.toString());
            }
        }
    }
}
