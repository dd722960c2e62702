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
import java.util.HashMap;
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
import java.util.function.Supplier;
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
    private final Optional<ForgeCheckpoints> checkpoints;
    private final RepositoryTasks<Forge> tasks;
    private final Map<String, Watched> watched = new ConcurrentHashMap<>();
    private final Map<String, Subscriber> subscribers = new ConcurrentHashMap<>();
    private final Map<Forge, ForgeFeed> feeds = new ConcurrentHashMap<>();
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

    /**
     * How far a subscriber is.
     *
     * @param state differs when it must see all pull requests again
     * @param pending the pull requests that it was told of and has not handled
     */
    public record Progress(String state, Set<Long> pending) {}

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
        volatile Supplier<Progress> progress;
        volatile Instant until;

        Subscriber(Forge forge) {
            this.forge = forge;
        }
    }

    /** @param checkpoints without them, a new poller has every pull request read */
    public ForgePoller(Consumer<InfrastructureChange> wake, Clock clock, Optional<ForgeCheckpoints> checkpoints) {
        this.checkpoints = checkpoints;
        this.wake = wake;
        this.clock = clock;
        this.tasks = new RepositoryTasks<>("forges", forge -> forge, clock);
    }

    /** Call this before reading the pull request, so that no later update is missed. A change can have several. */
    public void watch(InfrastructureChange change, Forge forge, long number) {
        ForgeFeed feed = feed(forge);
        synchronized (feed) {
            feed.settled.remove(change.getMetadata().getUid());
            register(change, forge, Set.of(number));
        }
    }

    /**
     * Notes that the change's pull requests were read after {@link #watch}, and that nothing is left to do.
     *
     * @param state all that this result depends on, apart from the forge
     */
    public void settle(InfrastructureChange change, String state) {
        find(change).ifPresent(one -> {
            ForgeFeed feed = feed(one.forge);
            synchronized (feed) {
                if (!one.updated && feed.isFollowed(clock.instant())) {
                    feed.settled.put(change.getMetadata().getUid(), state, one.numbers);
                }
            }
        });
    }

    /** Whether the change was settled in this state, even before a restart, and no update is known. If so it is watched from now on. */
    public boolean resume(InfrastructureChange change, Forge forge, String state) {
        ForgeFeed feed = feed(forge);
        synchronized (feed) {
            Optional<Set<Long>> numbers = feed.settled
                    .find(change.getMetadata().getUid(), state)
                    .filter(any -> feed.isFollowed(clock.instant()));
            // Nothing is read here, so a change that is watched already keeps its place among the rereads.
            if (numbers.isPresent() && !isQuiet(change)) {
                register(change, forge, numbers.get());
            }
            return numbers.isPresent();
        }
    }

    private ForgeFeed feed(Forge forge) {
        return feeds.computeIfAbsent(
                forge, any -> new ForgeFeed(checkpointsOf(forge).flatMap(it -> it.read(forge)), clock.instant()));
    }

    private Optional<ForgeCheckpoints> checkpointsOf(Forge forge) {
        return checkpoints.filter(any -> !forge.remembersStatuses());
    }

    private void register(InfrastructureChange change, Forge forge, Set<Long> numbers) {
        Instant now = clock.instant();
        watched.compute(change.getMetadata().getUid(), (uid, known) -> {
            Watched one =
                    known != null && known.forge.equals(forge) ? known : new Watched(PrunedItemStore.of(change), forge);
            one.numbers.addAll(numbers);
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
        String uid = change.getMetadata().getUid();
        Optional.ofNullable(watched.remove(uid))
                .map(one -> feeds.get(one.forge))
                .ifPresent(feed -> {
                    synchronized (feed) {
                        feed.settled.remove(uid);
                    }
                });
    }

    private Optional<Watched> find(InfrastructureChange change) {
        return Optional.ofNullable(watched.get(change.getMetadata().getUid()));
    }

    /**
     * Reports all activity of a repository. A subscription lapses unless this is called again within half an hour.
     *
     * @param consumer gets the same update again at the next poll if it throws
     * @return whether the subscription now continues one from before a restart, so that it gets only what it has missed
     */
    public boolean subscribe(String key, Forge forge, Supplier<Progress> progress, Consumer<Update> consumer) {
        ForgeFeed feed = feed(forge);
        synchronized (feed) {
            Optional<Subscriber> known =
                    Optional.ofNullable(subscribers.get(key)).filter(it -> it.forge.equals(forge));
            Optional<Set<Long>> missed = known.isPresent()
                    ? Optional.empty()
                    : feed.resume(key, progress.get().state());
            Subscriber one = known.orElseGet(() -> new Subscriber(forge));
            missed.ifPresent(numbers -> {
                one.isNew = false;
                one.undelivered.addAll(numbers);
            });
            one.consumer = consumer;
            one.progress = progress;
            one.until = clock.instant().plus(WATCHED_FOR);
            subscribers.put(key, one);
            return missed.isPresent();
        }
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
            tasks.run(forges, forge -> poll(forge, feed(forge)));
        } finally {
            polling.unlock();
        }
    }

    /** All changes are woken at the first poll without a checkpoint, and when the forge fails or recovers, so that their status says so. */
    private void poll(Forge forge, ForgeFeed feed) {
        Forge.Activity activity;
        try {
            activity = forge.activity(feed.cursor);
        } catch (Unavailable | Stalled e) {
            failed(forge, feed, e);
            return;
        }
        boolean first = feed.cursor.isEmpty();
        boolean recovered = feed.failingSince.isPresent();
        List<Watched> woken;
        synchronized (feed) {
            // Listed after the request: a change that came during it may have an update in its response.
            List<Watched> changes = changesOf(forge);
            Optional<Watched> due = dueForReread(changes, feed);
            Predicate<Watched> updated = one -> first
                    || due.equals(Optional.of(one))
                    || one.numbers.stream().anyMatch(activity.changed()::contains);
            changes.stream().filter(updated).forEach(one -> {
                one.updated = true;
                feed.settled.remove(one.change.getMetadata().getUid());
            });
            feed.polled(activity, watched.keySet(), clock.instant());
            woken = changes.stream()
                    .filter(one -> recovered || updated.test(one))
                    .toList();
        }
        woken.forEach(one -> wake.accept(one.change));
        subscribers.forEach((key, subscriber) -> {
            if (subscriber.forge.equals(forge)) {
                deliver(key, subscriber, activity.changed());
            }
        });
        checkpointsOf(forge)
                .filter(any -> feed.isSaveDue(clock.instant()))
                .ifPresent(store -> feed.save(checkpoint(forge, feed), clock.instant(), it -> store.write(forge, it)));
        try {
            forge.keepStatuses();
        } catch (Unavailable | Stalled e) {
            LOG.warn("forge={} statuses={}", forge.address(), e.getMessage());
        }
    }

    /** A change that is not settled may end without any activity on the forge, and its pull request is examined again then. */
    private ForgeCheckpoints.Checkpoint checkpoint(Forge forge, ForgeFeed feed) {
        synchronized (feed) {
            Set<Long> unfinished = new HashSet<>();
            changesOf(forge).stream()
                    .filter(one -> !feed.settled.has(one.change.getMetadata().getUid()))
                    .forEach(one -> unfinished.addAll(one.numbers));
            Map<String, String> states = new HashMap<>();
            subscribers.forEach((key, one) -> {
                if (one.forge.equals(forge) && !one.isNew) {
                    Progress progress = one.progress.get();
                    states.put(key, ForgeCheckpoints.digest(progress.state()));
                    unfinished.addAll(progress.pending());
                    unfinished.addAll(one.undelivered);
                }
            });
            return new ForgeCheckpoints.Checkpoint(
                    feed.cursor.orElseThrow().toString(), feed.settled.saved(), states, unfinished);
        }
    }

    private void failed(Forge forge, ForgeFeed feed, RuntimeException failure) {
        Instant now = clock.instant();
        boolean began = feed.failingSince.isEmpty();
        if (began) {
            LOG.warn("forge={} unavailable={}", forge.address(), failure.getMessage());
            feed.failingSince = Optional.of(now);
        }
        boolean lasts = failure instanceof Stalled
                || !now.isBefore(feed.failingSince.orElseThrow().plus(SHORT_OUTAGE));
        boolean distrusted;
        synchronized (feed) {
            distrusted = lasts && (feed.isFollowed(now) || !feed.trustedUntil.equals(Instant.MIN));
            if (distrusted) {
                feed.distrust();
            }
        }
        if (began || distrusted) {
            changesOf(forge).forEach(one -> wake.accept(one.change));
        }
    }

    private List<Watched> changesOf(Forge forge) {
        return watched.values().stream().filter(one -> one.forge.equals(forge)).toList();
    }

    private Optional<Watched> dueForReread(List<Watched> changes, ForgeFeed feed) {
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
