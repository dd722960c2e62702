package dev.holdpoint.reconcile.runs;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.zip.Deflater;

/**
 * Limits how fast plan logs are stored. Requesters control their number and size, and retention enforces the logs' share of the
 * budget only every five minutes.
 */
public final class PlanLogAllowance {
    private static final Duration PERIOD = Duration.ofMinutes(5);
    private static final int PARTS_OF_BUDGET = 20;

    /** A Secret's metadata. */
    private static final int OVERHEAD = 1024;

    private final long limit;
    private final InstantSource steady;
    private Instant until = Instant.MIN;
    private long used;

    /** @param budget bytes for all states, plans and logs */
    public PlanLogAllowance(long budget, InstantSource steady) {
        this.limit = budget / PARTS_OF_BUDGET;
        this.steady = steady;
    }

    /** Counts this part, and returns whether it may be stored. */
    synchronized boolean take(byte[] text) {
        if (!steady.instant().isBefore(until)) {
            until = steady.instant().plus(PERIOD);
            used = 0;
        }
        long size = compressed(text) + OVERHEAD;
        boolean fits = used + size <= limit;
        used += fits ? size : 0;
        return fits;
    }

    private static long compressed(byte[] text) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(text);
            deflater.finish();
            byte[] ignored = new byte[8192];
            while (!deflater.finished()) {
                deflater.deflate(ignored);
            }
            return deflater.getBytesWritten();
        } finally {
            deflater.end();
        }
    }
}
