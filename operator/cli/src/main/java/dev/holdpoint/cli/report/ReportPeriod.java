package dev.holdpoint.cli.report;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.TimeSpelling;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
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
        String age = text.strip().toLowerCase(Locale.ROOT);
        if (age.equals("now")) {
            return now;
        }
        if (age.matches("[0-9]{1,5}[hd]")) {
            long amount = Long.parseLong(age.substring(0, age.length() - 1));
            return now.minus(amount, age.endsWith("h") ? ChronoUnit.HOURS : ChronoUnit.DAYS);
        }
        return TimeSpelling.day(text)
                .ok()
                .map(day -> day.atStartOfDay(ZoneOffset.UTC).toInstant().plus(timeOfDay))
                .orElseGet(() -> TimeSpelling.moment(text)
                        .orThrow(why -> UserError.badInput(flag + " " + Sentences.visible(text) + " is not a time: "
                                + why + ". An age such as 12h or 7d and a date such as 2026-11-01 work too")));
    }

    boolean contains(Instant time) {
        return !time.isBefore(since) && !time.isAfter(until);
    }
}
