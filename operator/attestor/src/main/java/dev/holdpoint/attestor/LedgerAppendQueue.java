package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.reconcile.PrunedItemStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Serializes appends to each ledger. An entry names its predecessor, so when several reconciles append to the same
 * history, one wins and the work of the others is wasted: an agent with hundreds of refused changes would delay
 * everyone's approvals.
 *
 * <p>A reconcile that finds the ledger taken returns, and is triggered again when its turn comes. No thread blocks, and
 * entries that people wait for go first. Thread-safe, given at most one reconcile per change at a time.
 */
final class LedgerAppendQueue {
    /** How long a ledger is kept for the one that was woken, whose pass may wait for others to end and reads first. */
    static final Duration PROMISE = Duration.ofSeconds(15);

    private final Consumer<InfrastructureChange> wake;
    private final Predicate<InfrastructureChange> exists;
    private final Clock clock;
    private final Map<String, Turn> turns = new HashMap<>();
    private long ended;

    /**
     * @param exists whether a change is still there; nobody waits for one that was deleted
     * @param clock a steady one
     */
    LedgerAppendQueue(Consumer<InfrastructureChange> wake, Predicate<InfrastructureChange> exists, Clock clock) {
        this.wake = wake;
        this.exists = exists;
        this.clock = clock;
    }

    private static String uid(InfrastructureChange change) {
        return change.getMetadata().getUid();
    }

    /** One ledger: who appends, for whom it is kept, and who waits, each once and by UID. */
    private static final class Turn {
        private Optional<String> holder = Optional.empty();
        private Optional<String> promised = Optional.empty();
        private Instant until = Instant.MIN;
        private final Map<String, InfrastructureChange> first = new LinkedHashMap<>();
        private final Map<String, InfrastructureChange> later = new LinkedHashMap<>();

        private boolean isFree(Instant now) {
            return holder.isEmpty() && (promised.isEmpty() || !now.isBefore(until));
        }

        private boolean isFor(String uid, Instant now) {
            return isFree(now) || (holder.isEmpty() && promised.equals(Optional.of(uid)));
        }

        private void take(String uid) {
            first.remove(uid);
            later.remove(uid);
            promised = Optional.empty();
            holder = Optional.of(uid);
        }

        /** Who stands there already keeps its place. */
        private void queue(InfrastructureChange change, boolean awaited) {
            (awaited ? later : first).remove(uid(change));
            // Hundreds may wait, and only their names are needed to wake them.
            (awaited ? first : later).putIfAbsent(uid(change), PrunedItemStore.of(change));
        }

        private Optional<InfrastructureChange> next(Predicate<InfrastructureChange> exists, Instant until) {
            promised = Optional.empty();
            while (!first.isEmpty() || !later.isEmpty()) {
                InfrastructureChange next =
                        (first.isEmpty() ? later : first).values().iterator().next();
                first.remove(uid(next));
                later.remove(uid(next));
                if (exists.test(next)) {
                    promised = Optional.of(uid(next));
                    this.until = until;
                    return Optional.of(next);
                }
            }
            return Optional.empty();
        }
    }

    /** How many turns have ended: when it has grown, what was read before may not be the newest ledger any more. */
    synchronized long ended() {
        return ended;
    }

    /**
     * Takes the turn if it is this change's or nobody's, else notes that it waits.
     *
     * @param awaited whether people or a stack wait for what it appends
     */
    synchronized boolean take(String ledger, InfrastructureChange change, boolean awaited) {
        Turn turn = turns.computeIfAbsent(ledger, any -> new Turn());
        boolean mine = turn.isFor(uid(change), clock.instant());
        if (mine) {
            turn.take(uid(change));
        } else {
            turn.queue(change, awaited);
        }
        return mine;
    }

    /** To be said at the end of every pass: whether it appended or was woken for nothing, the next one is woken. */
    void leave(InfrastructureChange change) {
        Optional<String> uid = Optional.of(uid(change));
        List<Turn> left = new ArrayList<>();
        synchronized (this) {
            for (Turn turn : turns.values()) {
                if (turn.holder.equals(uid)) {
                    turn.holder = Optional.empty();
                    ended++;
                    left.add(turn);
                } else if (turn.promised.equals(uid)) {
                    left.add(turn);
                }
            }
        }
        wakeNext(left.stream());
    }

    /** Wakes the next ones where somebody was woken and never came: the process behind a wake-up may fail in many ways. */
    void remind() {
        List<Turn> idle;
        synchronized (this) {
            Instant now = clock.instant();
            idle = turns.values().stream().filter(turn -> turn.isFree(now)).toList();
        }
        wakeNext(idle.stream());
    }

    private void wakeNext(Stream<Turn> of) {
        List<InfrastructureChange> woken;
        synchronized (this) {
            Instant until = clock.instant().plus(PROMISE);
            woken = of.filter(turn -> turn.holder.isEmpty())
                    .flatMap(turn -> turn.next(exists, until).stream())
                    .toList();
        }
        woken.forEach(wake);
    }
}
