package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.review.text.GroupText;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Limits how often the comment of a group is rewritten for progress alone. GitHub allows 500 writes an hour. Thread-safe. */
final class ProgressThrottle {
    /** Each write of progress lengthens the next pause by this. */
    static final Duration STEP = Duration.ofSeconds(10);

    private static final int MOST_STEPS = 6;

    private final Clock steady;
    private final BoundedCache<Written> written = new BoundedCache<>();

    private record Written(Sha256 substance, Sha256 text, Forge.CommitStatus status, Instant at, int steps) {}

    ProgressThrottle(Clock steady) {
        this.steady = steady;
    }

    /**
     * The status of the comment as it is, if that may stay for now.
     *
     * @param existing the text on the forge, which anyone with write access can have edited
     */
    Optional<Forge.CommitStatus> unchanged(String pull, GroupText next, String existing) {
        return written.get(pull)
                .filter(last -> next.isUnderWay()
                        && last.substance().equals(digest(next.substance()))
                        && last.text().equals(digest(existing))
                        && steady.instant().isBefore(last.at().plus(STEP.multipliedBy(last.steps()))))
                .map(Written::status);
    }

    void wrote(String pull, GroupText text, String comment, Forge.CommitStatus status) {
        Sha256 substance = digest(text.substance());
        int steps = written.get(pull)
                .filter(last -> last.substance().equals(substance))
                .map(Written::steps)
                .orElse(0);
        written.put(
                pull,
                new Written(substance, digest(comment), status, steady.instant(), Math.min(steps + 1, MOST_STEPS)));
    }

    private static Sha256 digest(String text) {
        return Sha256.of(text.strip().getBytes(StandardCharsets.UTF_8));
    }
}
