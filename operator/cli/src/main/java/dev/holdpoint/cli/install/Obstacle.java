package dev.holdpoint.cli.install;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A reason why the installation is not ready.
 *
 * @param grace how long it can last in a healthy installation; {@code install} stops after that
 */
record Obstacle(String why, String remedy, Duration grace) {
    /** An obstacle that waiting can remove. */
    static Obstacle temporary(String why) {
        return new Obstacle(why, "", ChronoUnit.FOREVER.getDuration());
    }

    /** The first of those that stop the installation soonest. */
    static Optional<Obstacle> worst(Stream<Optional<Obstacle>> all) {
        return all.flatMap(Optional::stream).min(Comparator.comparing(Obstacle::grace));
    }
}
