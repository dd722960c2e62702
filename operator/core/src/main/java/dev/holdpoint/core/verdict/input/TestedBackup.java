package dev.holdpoint.core.verdict.input;

import java.time.Duration;
import java.time.Instant;

/**
 * A copy for which people signed: it was brought back somewhere, and they looked at what came.
 *
 * @param copy what it is and where, as the ARN of a snapshot
 * @param taken when it was made
 * @param restored when it was brought back
 */
public record TestedBackup(String copy, Instant taken, Instant restored) {
    /** A weekend with a day before it: time to bring a large one back, to ask people and to apply. */
    public static final Duration FRESH = Duration.ofDays(3);

    /**
     * Whether it still says something about the thing.
     *
     * @param recorded when the ledger got the signatures; nobody signs for what is to come
     * @param planned when the plan was made that takes the thing away
     */
    public boolean counts(Instant recorded, Instant planned) {
        return !taken.isAfter(restored) && !restored.isAfter(recorded) && planned.isBefore(end());
    }

    /** From then on it is old: it has to serve until the thing goes, not only until that is planned. */
    public Instant end() {
        return taken.plus(FRESH);
    }
}
