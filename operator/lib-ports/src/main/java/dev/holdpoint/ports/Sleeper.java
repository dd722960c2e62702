package dev.holdpoint.ports;

import java.time.Duration;

/** Waits between retries. Tests pass one that takes less real time. */
public interface Sleeper {
    Sleeper REAL = Thread::sleep;

    void sleep(Duration pause) throws InterruptedException;

    /** As {@link System#nanoTime}; a sleeper that skips pauses adds them here, so that deadlines still pass. */
    default long nanoTime() {
        return System.nanoTime();
    }
}
