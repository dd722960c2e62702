package dev.holdpoint.git;

import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A remote's refs as the last fetch found them, with this process's pushes since. All reconciles of a role share it. Thread-safe. */
final class RefSnapshot {
    private final Supplier<Refs> remote;
    private final LongSupplier clock;
    private final CircuitBreaker breaker;
    private final SingleFlight<Refs> fetches = new SingleFlight<>();
    private final SingleFlight<Refs> renewals = new SingleFlight<>();

    /** The pushes that ended since the last fetch began, which may have listed the refs before them. */
    private final List<RefMove> pushed = new ArrayList<>();

    private Optional<Refs> last = Optional.empty();
    private long fetchedAt;
    private boolean doubtful;

    /** @param clock as {@link System#nanoTime} */
    RefSnapshot(Supplier<Refs> remote, CircuitBreaker breaker, LongSupplier clock) {
        this.remote = remote;
        this.breaker = breaker;
        this.clock = clock;
    }

    /** The result of a fetch that began after this call. */
    Refs fetch() {
        return breaker.call(() -> fetches.look(this::read));
    }

    /** The age counts from a fetch's end, or a slow remote's answer would arrive expired. */
    Refs notOlderThan(Duration age) {
        return within(age)
                .orElseGet(() ->
                        breaker.call(() -> renewals.look(() -> within(age).orElseGet(() -> fetches.look(this::read)))));
    }

    private synchronized Optional<Refs> within(Duration age) {
        return last.filter(any -> clock.getAsLong() - fetchedAt < age.toNanos());
    }

    private Refs read() {
        synchronized (this) {
            pushed.clear();
            doubtful = false;
        }
        try {
            return store(remote.get());
        } catch (RuntimeException e) {
            discard();
            throw e;
        }
    }

    private synchronized Refs store(Refs listed) {
        Refs refs = after(listed, pushed);
        last = doubtful ? Optional.empty() : Optional.of(refs);
        fetchedAt = clock.getAsLong();
        return refs;
    }

    synchronized void pushed(List<RefMove> moves) {
        pushed.addAll(moves);
        last = last.map(refs -> refs.after(moves));
    }

    /** After a failure, only the remote knows its refs. */
    synchronized void discard() {
        last = Optional.empty();
        doubtful = true;
    }

    /** A ref that is not where a push found it was listed after that push. */
    private static Refs after(Refs listed, List<RefMove> moves) {
        Refs refs = listed;
        for (RefMove move : moves) {
            if (refs.at(move.ref()).equals(move.seen())) {
                refs = refs.after(List.of(move));
            }
        }
        return refs;
    }
}
