package dev.holdpoint.e2e.journey;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells one wait that its pull request's change has failed, so that the wait need not run to its limit. */
final class FailureWatch {
    /** The bold words after the marker of Holdpoint's comment. */
    private static final Pattern HEADLINE = Pattern.compile("\\A<!--.*-->\\s+\\*\\*(.*?)\\*\\*");

    private static final Set<String> FAILURES = Set.of("Failed", "Refused", "Stopped", "Expired");

    /** A revision can be under way while the newest comment is still that of the change that failed. */
    private static final Duration GRACE = Duration.ofSeconds(45);

    private Instant lastGood = Instant.now();

    static boolean isFailure(String comment) {
        return headline(comment).filter(FAILURES::contains).isPresent();
    }

    private static Optional<String> headline(String comment) {
        return HEADLINE.matcher(comment).results().findFirst().map(match -> match.group(1));
    }

    /** @param comments of the pull request, oldest first */
    boolean hasFailed(List<String> comments) {
        boolean failed = comments.reversed().stream()
                .filter(comment -> headline(comment).isPresent())
                .limit(1)
                .anyMatch(FailureWatch::isFailure);
        if (!failed) {
            lastGood = Instant.now();
        }
        return Instant.now().isAfter(lastGood.plus(GRACE));
    }
}
