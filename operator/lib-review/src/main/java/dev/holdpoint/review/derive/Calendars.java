package dev.holdpoint.review.derive;

import dev.holdpoint.api.DayName;
import dev.holdpoint.api.FreezeSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.WindowSpec;
import dev.holdpoint.core.apply.Calendar;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.ports.change.ChangeOperation;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Evaluates the policies' apply windows and freezes. An unreadable entry blocks all applies. */
public final class Calendars {
    private Calendars() {}

    /** Why nothing may be applied at a moment, and until when. */
    public static Optional<Calendar.Closed> closed(List<PolicySpec> policies, Instant at) {
        return Calendar.closed(policies.stream().map(Calendars::of).toList(), at);
    }

    /** The same for one change. From edition 3 a take-in passes: it changes no infrastructure, and the backend is unlocked until it ends. */
    public static Optional<Calendar.Closed> closed(List<PolicySpec> policies, ChangeOperation operation, Instant at) {
        boolean exempt = operation instanceof ChangeOperation.Restore restore
                && restore.from().takesIn()
                && EffectivePolicies.edition(policies).includes(Edition.THIRD);
        return exempt ? Optional.empty() : closed(policies, at);
    }

    /** For people, with the moment at which it opens again. */
    public static String words(Calendar.Closed closed) {
        return closed.why()
                + closed.opens()
                        .map(opens -> "; it opens at " + opens.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("; it does not open again by itself");
    }

    /** What cannot be read; the schema knows neither time zones nor the days of a month. */
    public static Optional<String> problem(PolicySpec policy) {
        try {
            read(policy);
            return Optional.empty();
        } catch (DateTimeException | NullPointerException e) {
            return Optional.of("its windows or freezes cannot be read: " + e.getMessage()
                    + "; expected times as 09:30, zones as Europe/Berlin, moments as 2026-12-24T00:00:00Z");
        }
    }

    private static Calendar read(PolicySpec policy) {
        return new Calendar(
                orEmpty(policy.windows).stream().map(Calendars::window).toList(),
                orEmpty(policy.freezes).stream().map(Calendars::freeze).toList());
    }

    private static Calendar of(PolicySpec policy) {
        try {
            return read(policy);
        } catch (DateTimeException | NullPointerException e) {
            return new Calendar(
                    List.of(),
                    List.of(new Calendar.Freeze(
                            Instant.MIN,
                            Instant.MAX,
                            "a policy's windows or freezes cannot be read (" + e.getMessage() + ")")));
        }
    }

    private static Calendar.Window window(WindowSpec spec) {
        return new Calendar.Window(
                days(spec.days), LocalTime.parse(spec.from), LocalTime.parse(spec.until), ZoneId.of(spec.zone));
    }

    private static Set<DayOfWeek> days(List<DayName> names) {
        return names == null
                ? EnumSet.allOf(DayOfWeek.class)
                : names.stream()
                        .map(name -> DayOfWeek.valueOf(name.name().toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet());
    }

    private static Calendar.Freeze freeze(FreezeSpec spec) {
        return new Calendar.Freeze(
                OffsetDateTime.parse(spec.from).toInstant(),
                OffsetDateTime.parse(spec.until).toInstant(),
                spec.reason);
    }

    private static <T> List<T> orEmpty(List<T> list) {
        return list == null ? List.of() : list;
    }
}
