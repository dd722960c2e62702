package dev.holdpoint.testing;

import dev.holdpoint.ports.Sleeper;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Returns from each pause at once, and advances its own time by the pause. */
public final class InstantSleeper implements Sleeper {
    private final AtomicLong skipped = new AtomicLong();

    @Override
    public void sleep(Duration pause) {
        skipped.addAndGet(pause.toNanos());
    }

    @Override
    public long nanoTime() {
        return skipped.get();
    }
}
