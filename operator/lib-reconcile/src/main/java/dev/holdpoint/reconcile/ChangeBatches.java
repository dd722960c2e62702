package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the steps of changes that share a ledger or a pull request together. A reconcile hands its change over and returns, so no thread
 * blocks. Each key has one worker, and a batch begins after all its changes were handed over. Thread-safe.
 */
public final class ChangeBatches {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeBatches.class);

    /** Hundreds of refusals must not delay an approval. */
    private static final int MOST_UNHURRIED = 20;

    private final BatchRunner runner;
    private final Consumer<InfrastructureChange> wake;
    private final Work work;

    /** By UID, oldest first, the changes that wait or are in a running batch. */
    private final Map<String, Item> items = new LinkedHashMap<>();

    private final Map<String, Item> timers = new HashMap<>();
    private final Set<String> working = new HashSet<>();

    /** The steps of one batch. */
    @FunctionalInterface
    public interface Work {
        /** Returns each change's delay by its UID. A change without one stays for the next batch. */
        Map<String, Duration> run(String key, List<InfrastructureChange> outlines);
    }

    private static final class Item {
        final String key;
        final InfrastructureChange outline;
        final boolean urgent;
        boolean begun;
        boolean updated;
        volatile Duration delay = RequeueIntervals.IDLE;

        Item(String key, InfrastructureChange change, boolean urgent) {
            this.key = key;
            this.outline = PrunedItemStore.of(change);
            this.urgent = urgent;
        }

        String uid() {
            return outline.getMetadata().getUid();
        }
    }

    public ChangeBatches(BatchRunner runner, Consumer<InfrastructureChange> wake, Work work) {
        this.runner = runner;
        this.wake = wake;
        this.work = work;
    }

    /** Whether a reconcile must leave the change to its batch. If that has begun, the change is woken after it. */
    public synchronized boolean defers(InfrastructureChange change) {
        Item item = items.get(change.getMetadata().getUid());
        if (item != null) {
            item.updated = item.begun;
        }
        return item != null;
    }

    /** Hands a change over, and returns the delay for its reconcile. */
    public Duration submit(String key, InfrastructureChange change, boolean urgent) {
        Item item = new Item(key, change, urgent);
        if (add(item)) {
            runner.after(Duration.ZERO, () -> drain(key));
        }
        return item.delay;
    }

    /** Returns whether its key needs a worker. */
    private synchronized boolean add(Item item) {
        if (defers(item.outline)) {
            return false;
        }
        timers.remove(item.uid());
        items.put(item.uid(), item);
        return working.add(item.key);
    }

    private void drain(String key) {
        for (List<Item> batch = next(key); !batch.isEmpty(); batch = next(key)) {
            Map<String, Duration> delays = run(key, batch);
            batch.stream()
                    .filter(item -> delays.containsKey(item.uid()))
                    .forEach(item -> finish(item, delays.get(item.uid())));
        }
    }

    private Map<String, Duration> run(String key, List<Item> batch) {
        try {
            return runner.watched(
                    "the batch of " + key,
                    () -> work.run(key, batch.stream().map(item -> item.outline).toList()));
        } catch (RuntimeException e) {
            LOG.warn("batch={} not done", key, e);
            return batch.stream().collect(Collectors.toMap(Item::uid, any -> RequeueIntervals.AGAIN));
        }
    }

    private synchronized List<Item> next(String key) {
        Map<Boolean, List<Item>> byUrgency = items.values().stream()
                .filter(item -> item.key.equals(key))
                .collect(Collectors.partitioningBy(item -> item.urgent));
        List<Item> batch = Stream.concat(
                        byUrgency.get(true).stream(),
                        byUrgency.get(false).stream().limit(MOST_UNHURRIED))
                .toList();
        batch.forEach(item -> item.begun = true);
        if (batch.isEmpty()) {
            working.remove(key);
        }
        return batch;
    }

    private void finish(Item item, Duration delay) {
        synchronized (this) {
            items.remove(item.uid());
            item.delay = item.updated ? RequeueIntervals.AT_ONCE : delay;
            if (item.delay.compareTo(RequeueIntervals.IDLE) >= 0) {
                return;
            }
            timers.put(item.uid(), item);
        }
        runner.after(item.delay, () -> {
            if (expire(item)) {
                wake.accept(item.outline);
            }
        });
    }

    private synchronized boolean expire(Item item) {
        return timers.remove(item.uid(), item);
    }
}
