package dev.holdpoint.cli.report;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.Sentences;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The time that a report covers, with both ends. The ledger counts whole seconds. */
record ReportPeriod(Instant since, Instant until) {
    private static final Duration USUAL = Duration.ofDays(30);

    /** A date covers its whole day, in UTC. */
    static ReportPeriod of(Optional<String> since, Optional<String> until, Instant clock) {
        Instant now = clock.truncatedTo(ChronoUnit.SECONDS);
        Instant end = until.map(
                        text -> time("--until", text, now, Duration.ofDays(1).minusSeconds(1)))
                .orElse(now);
        Instant start =
                since.map(text -> time("--since", text, now, Duration.ZERO)).orElseGet(() -> end.minus(USUAL));
        if (start.isAfter(end)) {
            throw UserError.badInput("--since " + start + " is after the end of the period, " + end);
        }
        return new ReportPeriod(start, end);
    }

    private static Instant time(String flag, String text, Instant now, Duration timeOfDay) {
        if (text.matches("[0-9]{1,5}[hd]")) {
            long amount = Long.parseLong(text.substring(0, text.length() - 1));
            return now.minus(amount, text.endsWith("h") ? ChronoUnit.HOURS : ChronoUnit.DAYS);
        }
        try {
            return text.contains("T")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text)
                            .atStartOfDay(ZoneOffset.UTC)
                            .toInstant()
                            .plus(timeOfDay);
        } catch (DateTimeException e) {
            throw UserError.badInput(flag + " " + Sentences.visible(text)
                    + " is not a time. Give an age such as 12h or 7d, a date such as 2026-11-01,"
                    + " or a time with a zone such as 2026-11-01T08:00Z");
        }
    }

    boolean contains(Instant time) {
        return !time.isBefore(since) && !time.isAfter(until);
    }
}
