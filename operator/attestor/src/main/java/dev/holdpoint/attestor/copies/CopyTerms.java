package dev.holdpoint.attestor.copies;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StateCopiesSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** The durations of {@code spec.stateCopies}, with their defaults. */
record CopyTerms(Duration retention, Duration drillInterval) {
    private static final int RETENTION_DAYS = 30;
    private static final int DRILL_HOURS = 24;

    static CopyTerms of(ChangeRepository repository) {
        StateCopiesSpec spec = repository.getSpec().stateCopies;
        return new CopyTerms(
                Duration.ofDays(Objects.requireNonNullElse(spec.retentionDays, RETENTION_DAYS)),
                Duration.ofHours(Objects.requireNonNullElse(spec.drillHours, DRILL_HOURS)));
    }

    /** When an idle stack needs a new copy. Half of the retention remains for an outage. */
    Instant renewal(Instant lockedUntil) {
        return lockedUntil.minus(retention.dividedBy(2));
    }

    /** The first drill after {@code now} in a schedule that started at {@code since}. A restart does not move it. */
    Instant nextDrill(Instant since, Instant now) {
        long passed = Math.max(0, Duration.between(since, now).dividedBy(drillInterval));
        return since.plus(drillInterval.multipliedBy(passed + 1));
    }
}
