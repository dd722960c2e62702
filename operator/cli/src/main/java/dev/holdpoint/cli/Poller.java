package dev.holdpoint.cli;

import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Repeats a look at the cluster or the remote until a time limit, which counts from the poller's creation. */
public final class Poller {
    private final Duration interval;
    private final Duration limit;
    private final Time time;
    private final long start;

    /** A monotonic clock, and the way to let it advance. */
    public record Time(LongSupplier nanos, Consumer<Duration> sleep) {
        public static final Time SYSTEM = new Time(System::nanoTime, Poller::pause);
    }

    public Poller(Duration interval, Duration limit) {
        this(interval, limit, Time.SYSTEM);
    }

    public Poller(Duration interval, Duration limit, Time time) {
        this.interval = interval;
        this.limit = limit;
        this.time = time;
        this.start = time.nanos().getAsLong();
    }

    public Duration elapsed() {
        return Duration.ofNanos(time.nanos().getAsLong() - start);
    }

    public boolean isOver() {
        return elapsed().compareTo(limit) >= 0;
    }

    /** Waits for the next look, the last of which is at the limit. False once that has passed. */
    public boolean again() {
        Duration left = limit.minus(elapsed());
        if (left.isPositive()) {
            time.sleep().accept(left.compareTo(interval) < 0 ? left : interval);
        }
        return left.isPositive();
    }

    /** Returns the first value that is done, or else the last one. */
    public <T> T follow(T first, UnaryOperator<T> reread, Predicate<T> done) {
        T value = first;
        while (!done.test(value) && again()) {
            value = reread.apply(value);
        }
        return value;
    }

    /** Looks at least once; empty at the limit. */
    public <T> Optional<T> find(Supplier<Optional<T>> look) {
        return follow(look.get(), none -> look.get(), Optional::isPresent);
    }

    public boolean until(BooleanSupplier condition) {
        return follow(condition.getAsBoolean(), no -> condition.getAsBoolean(), met -> met);
    }

    public static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted", e);
        }
    }
}
