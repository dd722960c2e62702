package dev.holdpoint.core.flow;

import dev.holdpoint.core.digest.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;

/**
 * When a stack's drift checks are due. Each stack has a fixed offset within its interval, taken from a hash of its name, so checks are
 * spread and a restart moves none of them.
 */
public record DriftSchedule(String stack, Duration interval) {
    private static final Duration FIRST_RETRY = Duration.ofMinutes(1);

    /** The replicas' clocks may differ by this much. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    /** @param interval as the CRD allows it: a number and one of m, h and d */
    public static DriftSchedule of(String stack, String interval) {
        long number = Long.parseLong(interval.substring(0, interval.length() - 1));
        return new DriftSchedule(
                stack,
                switch (interval.charAt(interval.length() - 1)) {
                    case 'm' -> Duration.ofMinutes(number);
                    case 'h' -> Duration.ofHours(number);
                    case 'd' -> Duration.ofDays(number);
                    default -> throw new IllegalArgumentException("not an interval: " + interval);
                });
    }

    /** The first scheduled time after this one. */
    public Instant next(Instant after) {
        long seconds = interval.toSeconds();
        long hash = ByteBuffer.wrap(
                        Sha256.of(stack.getBytes(StandardCharsets.UTF_8)).bytes())
                .getLong();
        long intoInterval = Math.floorMod(after.getEpochSecond() - Math.floorMod(hash, seconds), seconds);
        return Instant.ofEpochSecond(after.getEpochSecond() - intoInterval + seconds);
    }

    /**
     * A failed check is repeated after 1, 4, 16 and so on minutes, or at its next scheduled time if that is earlier.
     *
     * @param failures how many checks in a row have failed
     */
    public boolean isDue(Instant lastCheck, int failures, Instant now) {
        Duration retry = FIRST_RETRY.multipliedBy(1L << (2 * Math.clamp(failures - 1L, 0, 10)));
        return !now.isBefore(next(lastCheck))
                || (failures > 0 && !now.isBefore(lastCheck.plus(retry)))
                || lastCheck.isAfter(now.plus(SKEW));
    }
}
