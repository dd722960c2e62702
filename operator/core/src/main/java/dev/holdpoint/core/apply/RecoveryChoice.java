package dev.holdpoint.core.apply;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether one of a resource's recovery points lets it be destroyed. */
public sealed interface RecoveryChoice {
    /** The clocks of the cloud and of the cluster may differ by this much. */
    Duration SKEW = Duration.ofMinutes(5);

    /** The newest recovery point that counts. */
    record Found(RecoveryPoint point) implements RecoveryChoice {}

    /** None counts yet, but this one will when it is complete. */
    record InProgress(RecoveryPoint point) implements RecoveryChoice {}

    /** @param why a sentence without identifiers */
    record Missing(String why) implements RecoveryChoice {}

    /** @param destroyed ARNs of everything that the plan destroys */
    static RecoveryChoice of(List<RecoveryPoint> points, Set<String> destroyed, Duration maxAge, Instant now) {
        List<RecoveryPoint> surviving = points.stream()
                .filter(it -> !destroyed.contains(it.arn()) && Collections.disjoint(it.dependsOn(), destroyed))
                .toList();
        Optional<RecoveryPoint> newest = surviving.stream()
                .filter(it -> it.state() == RecoveryPoint.State.AVAILABLE)
                .filter(it ->
                        it.taken().filter(at -> !at.isAfter(now.plus(SKEW))).isPresent())
                .max(Comparator.comparing((RecoveryPoint it) -> it.taken().orElseThrow())
                        .thenComparing(RecoveryPoint::arn));
        if (newest.isPresent() && isRecent(newest.get().taken().orElseThrow(), maxAge, now)) {
            return new Found(newest.get());
        }
        Optional<RecoveryPoint> running = surviving.stream()
                .filter(it -> it.state() == RecoveryPoint.State.IN_PROGRESS)
                .filter(it -> it.taken().map(at -> isRecent(at, maxAge, now)).orElse(true))
                .findFirst();
        if (running.isPresent()) {
            return new InProgress(running.get());
        }
        if (surviving.size() < points.size()) {
            return new Missing(
                    "This plan destroys a recovery point, its key or its vault, and no other one is recent.");
        }
        return new Missing(newest.map(it -> "Its newest recovery point, from "
                        + it.taken().orElseThrow().truncatedTo(ChronoUnit.SECONDS) + ", is too old.")
                .orElseGet(() -> none(points)));
    }

    /** Whether data of this time is within the age limit. */
    static boolean isRecent(Instant taken, Duration maxAge, Instant now) {
        return !taken.plus(maxAge).isBefore(now);
    }

    private static String none(List<RecoveryPoint> points) {
        if (points.isEmpty()) {
            return "It has no recovery point.";
        }
        return points.stream().allMatch(it -> it.state() == RecoveryPoint.State.AUTOMATIC)
                ? "It has only automatic backups, which do not survive its deletion."
                : "It has no complete recovery point of known age.";
    }
}
