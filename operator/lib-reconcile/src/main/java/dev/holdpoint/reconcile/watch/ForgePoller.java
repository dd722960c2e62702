package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.watch.WatchedChanges.Watched;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes the changes whose pull requests changed on the forge, and tells the others that they need not ask it. One poll covers all
 * pull requests of a repository, so the cost of idle changes does not grow with their number.
 */
public final class ForgePoller implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ForgePoller.class);

    /** A shorter outage loses no update, and must not make every change read its pull request again. */
    private static final Duration SHORT_OUTAGE = Duration.ofSeconds(30);

    private final Consumer<InfrastructureChange> wake;
    private final Clock clock;
    private final Optional<ForgeCheckpoints> checkpoints;
    private final RepositoryTasks<Forge> tasks;
    private final WatchedChanges watched;
    private final ForgeSubscribers subscribers;
    private final Map<Forge, ForgeFeed> feeds = new ConcurrentHashMap<>();
    private final Lock polling = new ReentrantLock();
    private final RequestedPolls requested = new RequestedPolls(this);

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

    /** @param checkpoints without them, a new poller has every pull request read */
    public ForgePoller(Consumer<InfrastructureChange> wake, Clock clock, Optional<ForgeCheckpoints> checkpoints) {
        this.checkpoints = checkpoints;
        this.wake = wake;
        this.clock = clock;
        this.watched = new WatchedChanges(clock);
        this.subscribers = new ForgeSubscribers(clock);
        this.tasks = new RepositoryTasks<>("forges", forge -> forge, clock);
    }

    /** Call this before reading the pull request, so that no later update is missed. A change can have several. */
    public void watch(InfrastructureChange change, Forge forge, long number) {
        ForgeFeed feed = feed(forge);
        synchronized (feed) {
            feed.settled.remove(change.getMetadata().getUid());
            watched.register(change, forge, Set.of(number));
        }
    }

    /**
     * Notes that the change's pull requests were read after {@link #watch}, and that nothing is left to do.
     *
     * @param state all that this result depends on, apart from the forge
     */
    public void settle(InfrastructureChange change, String state) {
        watched.find(change).ifPresent(one -> {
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
                watched.register(change, forge, numbers.get());
            }
            return numbers.isPresent();
        }
    }

    /** The pull requests as they were read since their last reported update. An order or a release needs {@link #observeAnew} first. */
    public ObservedForge observed(Forge forge) {
        ForgeFeed feed = feeds.get(forge);
        if (feed == null) {
            return new ObservedForge(forge);
        }
        synchronized (feed) {
            return feed.observed(forge, clock.instant());
        }
    }

    /** A new observation for one caller. Polls remove the updated pull requests from it, as from the shared one. */
    public ObservedForge observeApart(Forge forge) {
        ObservedForge own = new ObservedForge(forge);
        ForgeFeed feed = feed(forge);
        synchronized (feed) {
            feed.observations.add(own);
        }
        return own;
    }

    /** From now on, {@link #observed} gives only facts whose read began after this call. */
    public void observeAnew() {
        feeds.forEach((forge, feed) -> {
            synchronized (feed) {
                feed.observe(new ObservedForge(forge), clock.instant());
            }
        });
    }

    private ForgeFeed feed(Forge forge) {
        return feeds.computeIfAbsent(
                forge, any -> new ForgeFeed(checkpoints.flatMap(it -> it.read(forge)), clock.instant()));
    }

    /** Runs a task once, when a poll next reports an update of this pull request. It replaces an earlier task, and starts no polling. */
    public void onNextUpdate(Forge forge, long number, Runnable task) {
        feed(forge).awaited.put(number, task);
    }

    /** Keeps watching a change; returns false if it is not watched. */
    public boolean renew(InfrastructureChange change) {
        return watched.renew(change).isPresent();
    }

    /** Whether polling works and has shown no update since the last {@link #watch}. Keeps watching the change. */
    public boolean isQuiet(InfrastructureChange change) {
        return watched.renew(change)
                .filter(one -> !one.updated)
                .map(one -> feeds.get(one.forge))
                .filter(feed -> clock.instant().isBefore(feed.trustedUntil))
                .isPresent();
    }

    /** The change is not quiet again before its next {@link #watch}. */
    void markUnread(InfrastructureChange change) {
        watched.find(change).ifPresent(one -> one.updated = true);
    }

    public void forget(InfrastructureChange change) {
        String uid = change.getMetadata().getUid();
        watched.remove(change).map(one -> feeds.get(one.forge)).ifPresent(feed -> {
            synchronized (feed) {
                feed.settled.remove(uid);
            }
        });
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
            return subscribers.subscribe(key, forge, feed, progress, consumer);
        }
    }

    /** Starts a poll in the background. Calls that arrive within the next second share one more poll. */
    public void pollSoon() {
        requested.request();
    }

    @Override
    public void run() {
        // A webhook also starts the poll of Git, after which this runs again.
        if (requested.isFresh()) {
            return;
        }
        polling.lock();
        try {
            watched.removeLapsed();
            subscribers.removeLapsed();
            Set<Forge> forges =
                    Stream.concat(watched.forges(), subscribers.forges()).collect(Collectors.toSet());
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
            List<Watched> changes = watched.on(forge);
            Optional<Watched> due = feed.dueForReread(changes, clock.instant());
            Predicate<Watched> updated = one -> first
                    || due.equals(Optional.of(one))
                    || one.numbers.stream().anyMatch(activity.changed()::contains);
            changes.stream().filter(updated).forEach(one -> {
                one.updated = true;
                feed.settled.remove(one.uid());
            });
            feed.polled(activity, watched.uids(), clock.instant());
            woken = changes.stream()
                    .filter(one -> recovered || updated.test(one))
                    .toList();
        }
        woken.forEach(one -> wake.accept(one.change));
        activity.changed().stream()
                .map(feed.awaited::remove)
                .filter(Objects::nonNull)
                .forEach(Runnable::run);
        subscribers.deliver(forge, activity.changed());
        checkpoints
                .filter(any -> feed.isSaveDue(clock.instant()))
                .ifPresent(store -> feed.save(checkpoint(forge, feed), clock.instant(), it -> store.write(forge, it)));
        try {
            forge.keepStatuses();
        } catch (Unavailable | Stalled e) {
            LOG.warn("forge={} statuses={}", forge.address(), e.getMessage());
        }
    }

    private ForgeCheckpoints.Checkpoint checkpoint(Forge forge, ForgeFeed feed) {
        ForgeCheckpoints.Checkpoint changes;
        synchronized (feed) {
            changes = feed.checkpoint(watched.on(forge), subscribers.progress(forge));
        }
        // Last, so that it has the status of every change that counts as settled.
        return changes.with(forge.saveStatuses());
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
            watched.on(forge).forEach(one -> wake.accept(one.change));
        }
    }
}
