package dev.holdpoint.cli;

import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Sleeps between two polls of a command. */
public final class Pause {
    private Pause() {}

    public static void of(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted", e);
        }
    }

    /** Looks once a second until there is a result; empty at the time limit. */
    public static <T> Optional<T> until(Duration limit, Supplier<Optional<T>> look) {
        long start = System.nanoTime();
        Optional<T> found;
        do {
            of(Duration.ofSeconds(1));
            found = look.get();
        } while (found.isEmpty() && System.nanoTime() - start < limit.toNanos());
        return found;
    }
}
