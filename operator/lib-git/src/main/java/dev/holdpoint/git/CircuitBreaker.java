package dev.holdpoint.git;

import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * After a remote has timed out, lets one caller at a time try it and fails the others at once. Otherwise the changes of one dead
 * repository would occupy all reconcile threads, and those of other repositories would wait. For use by several threads.
 */
final class CircuitBreaker {
    /** A failure that comes sooner occupies no thread for long. */
    static final Duration SLOW = Duration.ofSeconds(5);

    private final LongSupplier clock;
    private final Semaphore probe = new Semaphore(1);
    private volatile Optional<Unavailable> timedOut = Optional.empty();

    /** @param clock as {@link System#nanoTime} */
    CircuitBreaker(LongSupplier clock) {
        this.clock = clock;
    }

    <T> T call(Supplier<T> remote) {
        Optional<Unavailable> last = timedOut;
        if (last.isEmpty()) {
            return observed(remote);
        }
        if (!probe.tryAcquire()) {
            throw new Unavailable(last.get().getMessage(), last.get());
        }
        try {
            return observed(remote);
        } finally {
            probe.release();
        }
    }

    private <T> T observed(Supplier<T> remote) {
        long began = clock.getAsLong();
        Optional<Unavailable> slowFailure = Optional.empty();
        try {
            return remote.get();
        } catch (Unavailable e) {
            slowFailure = Optional.of(e).filter(any -> clock.getAsLong() - began >= SLOW.toNanos());
            throw e;
        } finally {
            timedOut = slowFailure;
        }
    }
}
