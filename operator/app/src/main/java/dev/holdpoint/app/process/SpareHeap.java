package dev.holdpoint.app.process;

import java.time.Duration;

/**
 * Returns heap to the operating system after a busy period. The serial collector shrinks the heap only in full
 * collections, which an idle role never needs, so it would keep for days what five busy minutes took.
 * {@code bench/memory.sh} measures the effect.
 */
public final class SpareHeap implements Runnable {
    private static final Duration EVERY = Duration.ofMinutes(1);

    /** A full collection takes a tenth of a second of one processor; for less than this nobody misses the memory. */
    private static final long WORTH_IT = 4L << 20;

    private long kept;
    private boolean grew;

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(EVERY);
                giveBack();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Collects while the heap grows, and once more afterwards, when the work that filled it has become garbage. */
    public void giveBack() {
        boolean grows = Runtime.getRuntime().totalMemory() > kept + WORTH_IT;
        if (grows || grew) {
            System.gc();
            kept = Runtime.getRuntime().totalMemory();
        }
        grew = grows;
    }
}
