package dev.holdpoint.core.verdict.input;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * A backup that people signed for, after restoring it somewhere and checking the result.
 *
 * @param copy its identifier, such as a snapshot's ARN
 * @param taken when it was made
 * @param restored when it was restored
 */
public record TestedBackup(String copy, Instant taken, Instant restored) {
    /** A weekend with a day before it: time to bring a large one back, to ask people and to apply. */
    public static final Duration FRESH = Duration.ofDays(3);

    private static final Pattern AUTOMATIC =
            Pattern.compile(":(cluster-)?snapshot:([^/]+/)?(rds:|automatic\\.)|/backupRuns/");

    /** AWS's automated snapshots and Google's backup runs are deleted with their resource. */
    public static boolean isAutomatic(String copy) {
        return AUTOMATIC.matcher(copy).find();
    }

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

    /** Whether a backup is stored in the resource of this name, such as a bucket by its path or its host. */
    public static boolean isIn(String copy, String name) {
        return (copy.contains(":" + name + "/") && !copy.contains(":snapshot:" + name + "/"))
                || copy.contains("://" + name + "/")
                || copy.contains("://" + name + ".")
                || copy.startsWith(name + "/");
    }
}
