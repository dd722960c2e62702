package dev.holdpoint.reconcile;

import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the memory that concurrent reconciles use together. Dozens run at once, and one plan can be as large as the
 * whole budget. Without a limit, a few such changes would crash the process, and again after each restart. Large plans
 * wait for each other; small ones are unaffected. A reconcile runs on one thread, from {@link #enter} to
 * {@link #leave}.
 */
public final class MemoryBudget {
    /** A third of a role's heap; what is made of the bytes takes as much again. */
    private static final int MEGABYTES = 96;

    /** Longer than the largest plan takes to be judged. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final int all;
    private final Duration patience;
    private final Semaphore free;
    private final ThreadLocal<Integer> held = ThreadLocal.withInitial(() -> 0);

    public MemoryBudget() {
        this(MEGABYTES, PATIENCE);
    }

    /** @param all in megabytes */
    MemoryBudget(int all, Duration patience) {
        this.all = all;
        this.patience = patience;
        // Fair: a large one would never find room among many small ones.
        this.free = new Semaphore(all, true);
    }

    /**
     * Waits until there is room for this pass; what is larger than all of it has it alone. A pass that has entered before
     * stays with what it has.
     *
     * @param bytes that it is about to read
     * @throws Unavailable if others need it for too long
     */
    public void enter(long bytes) {
        int megabytes = (int) Math.min(all, bytes >> 20);
        if (held.get() > 0 || megabytes == 0) {
            return;
        }
        try {
            if (!free.tryAcquire(megabytes, patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new Unavailable("other large plans are judged, and this one has " + megabytes + " MB");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for memory", e);
        }
        held.set(megabytes);
    }

    /** To be said at the end of every pass. */
    public void leave() {
        free.release(held.get());
        held.remove();
    }
}
