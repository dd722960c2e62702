package dev.holdpoint.reconcile.watch;

import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.watch.ForgePoller.Progress;
import dev.holdpoint.reconcile.watch.ForgePoller.Update;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The consumers of all activity of a repository, and the updates that they have not accepted yet. */
final class ForgeSubscribers {
    private static final Logger LOG = LoggerFactory.getLogger(ForgeSubscribers.class);

    private final Clock clock;
    private final Map<String, Subscriber> byKey = new ConcurrentHashMap<>();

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

    ForgeSubscribers(Clock clock) {
        this.clock = clock;
    }

    /** See {@link ForgePoller#subscribe}. The caller holds the feed's lock. */
    boolean subscribe(String key, Forge forge, ForgeFeed feed, Supplier<Progress> progress, Consumer<Update> consumer) {
        Optional<Subscriber> known = Optional.ofNullable(byKey.get(key)).filter(it -> it.forge.equals(forge));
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
        one.until = clock.instant().plus(WatchedChanges.WATCHED_FOR);
        byKey.put(key, one);
        return missed.isPresent();
    }

    void removeLapsed() {
        Instant now = clock.instant();
        byKey.values().removeIf(one -> one.until.isBefore(now));
    }

    Stream<Forge> forges() {
        return byKey.values().stream().map(one -> one.forge);
    }

    void deliver(Forge forge, Set<Long> changed) {
        byKey.forEach((key, one) -> {
            if (one.forge.equals(forge)) {
                deliver(key, one, changed);
            }
        });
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

    /** By key, for the subscribers that have had their first update. Undelivered updates count as pending. */
    Map<String, Progress> progress(Forge forge) {
        Map<String, Progress> all = new HashMap<>();
        byKey.forEach((key, one) -> {
            if (one.forge.equals(forge) && !one.isNew) {
                Progress own = one.progress.get();
                Set<Long> pending = new HashSet<>(own.pending());
                pending.addAll(one.undelivered);
                all.put(key, new Progress(own.state(), pending));
            }
        });
        return all;
    }
}
