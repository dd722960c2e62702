package dev.holdpoint.settings;

import dev.holdpoint.core.approval.Parsed;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a time as people and programs write it: ISO 8601, RFC 3339, RFC 5322, YAML, and the output of date, Git and Go. A
 * spelling with two meanings is refused, and the machine's own zone is never assumed. Messages never repeat the text,
 * which may be a secret in the wrong field.
 */
public final class TimeSpelling {
    private static final String EXAMPLE = "2027-01-31T18:00:00Z";
    private static final List<String> MONTHS = List.of(
            "january",
            "february",
            "march",
            "april",
            "may",
            "june",
            "july",
            "august",
            "september",
            "october",
            "november",
            "december");

    private static final String WEEKDAY = "(?:(?<weekday>(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*),? )?";
    private static final String YEAR = "(?<year>\\d{4})";
    private static final String DAY = "(?<day>\\d{1,2})(?:st|nd|rd|th)?";
    private static final String MONTH_NAME = "(?<month>[a-z]{3,9})\\.?";
    private static final String CLOCK = "(?<hour>\\d{1,2}(?!\\d)|\\d{2})"
            + "(?::?(?<minute>\\d{2})(?::?(?<second>\\d{2})(?:[.,](?<fraction>\\d+))?)?)?(?: ?(?<half>[ap])\\.?m\\b\\.?)?";
    private static final String ZONE = "(?<zone>[-+a-z\\[].*?)";

    private static final List<String> DATES = List.of(
            YEAR + "[-/.](?<month>\\d{1,2})[-/.]" + DAY,
            YEAR + "(?<month>\\d{2})(?<day>\\d{2})",
            DAY + "[ -]" + MONTH_NAME + ",?[ -]" + YEAR,
            MONTH_NAME + " " + DAY + ",? " + YEAR);

    private static final List<Pattern> DAYS = patterns(DATES.stream().map(date -> WEEKDAY + date));
    private static final List<Pattern> MOMENTS = patterns(Stream.concat(
            DATES.stream().map(date -> WEEKDAY + date + "(?:[t_]|,? (?:at )?)" + CLOCK + "(?: ?" + ZONE + ")?"),
            Stream.of(
                    WEEKDAY + MONTH_NAME + " " + DAY + " " + CLOCK + " " + YEAR + "(?: " + ZONE + ")?",
                    WEEKDAY + MONTH_NAME + " " + DAY + " " + CLOCK + " " + ZONE + " " + YEAR)));
    private static final List<Pattern> TIMES_OF_DAY = patterns(Stream.of(CLOCK));

    /** A name may follow the offset, as in Go's {@code +0100 CET} and Java's {@code +01:00[Europe/Berlin]}. */
    private static final Pattern OFFSET = Pattern.compile(
            "(?:utc|gmt|ut)? ?(?<sign>[-+])(?<hours>\\d{1,2}(?!\\d)|\\d{2})(?::?(?<minutes>\\d{2}))?"
                    + "(?: [a-z]{1,5}| ?\\[[^]]+]| \\([^)]+\\))?",
            Pattern.CASE_INSENSITIVE);

    private TimeSpelling() {}

    /** A date with a time of day and a zone, or {@code @SECONDS} since 1970. */
    public static Parsed<Instant> moment(String text) {
        if (text.strip().matches("@\\d{1,11}")) {
            return new Parsed.Ok<>(
                    Instant.ofEpochSecond(Long.parseLong(text.strip().substring(1))));
        }
        return match(MOMENTS, text)
                .map(parts -> checked(() -> inZone(onDay(date(parts), parts), parts.group("zone"))))
                .orElseGet(() -> new Parsed.Bad<>(day(text)
                        .ok()
                        .map(day ->
                                "a date alone could mean the start or the end of that day; add a time and a zone, as in "
                                        + day + "T00:00:00Z or " + day + "T23:59:59Z")
                        .orElse("expected a date with the year first, a time and a zone, as in " + EXAMPLE
                                + " or 2027-01-31 19:00 +01:00")));
    }

    /** A date without a time. */
    public static Parsed<LocalDate> day(String text) {
        return match(DAYS, text)
                .map(parts -> checked(() -> date(parts)))
                .orElseGet(() ->
                        new Parsed.Bad<>("expected a date with the year first and without a time, as in 2027-01-31"));
    }

    /**
     * Hours and minutes without a zone.
     *
     * @param isEnd whether 24:00 is allowed, which is read as 00:00
     */
    static Parsed<LocalTime> timeOfDay(String text, boolean isEnd) {
        return match(TIMES_OF_DAY, text)
                .filter(parts -> parts.group("minute") != null || parts.group("half") != null)
                .flatMap(parts -> checked(() -> onDay(LocalDate.EPOCH, parts)).ok())
                .filter(time -> time.getSecond() == 0 && time.getNano() == 0)
                .filter(time -> isEnd || time.toLocalDate().equals(LocalDate.EPOCH))
                .<Parsed<LocalTime>>map(time -> new Parsed.Ok<>(time.toLocalTime()))
                .orElseGet(() -> new Parsed.Bad<>("expected hours and minutes without a zone, as in 09:00 or 5:30 pm"));
    }

    /** Whether both texts spell one time, to the second, or one time of day. */
    public static boolean same(String one, String other) {
        Optional<Long> second = moment(one).ok().map(Instant::getEpochSecond);
        Optional<LocalTime> ofDay = timeOfDay(one, true).ok();
        return (second.isPresent() && second.equals(moment(other).ok().map(Instant::getEpochSecond)))
                || (ofDay.isPresent() && ofDay.equals(timeOfDay(other, true).ok()));
    }

    private static List<Pattern> patterns(Stream<String> forms) {
        return forms.map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE))
                .toList();
    }

    private static Optional<Matcher> match(List<Pattern> forms, String text) {
        // Text that was copied from a web page has other spaces and minus signs.
        String plain = text.replaceAll("[\\s\\h]+", " ").replace('\u2212', '-').strip();
        return forms.stream()
                .map(form -> form.matcher(plain))
                .filter(Matcher::matches)
                .findFirst();
    }

    /** The methods below throw a {@link DateTimeException} whose message is for the author. */
    private static <T> Parsed<T> checked(Supplier<T> reading) {
        try {
            return new Parsed.Ok<>(reading.get());
        } catch (DateTimeException e) {
            return new Parsed.Bad<>(e.getMessage());
        }
    }

    private static LocalDate date(Matcher parts) {
        LocalDate date;
        try {
            date = LocalDate.of(number(parts, "year"), month(parts.group("month")), number(parts, "day"));
        } catch (DateTimeException e) {
            throw new DateTimeException("this date does not exist; check the month and the day", e);
        }
        String weekday = parts.group("weekday");
        String actual = date.getDayOfWeek().name();
        if (weekday != null && !actual.startsWith(weekday.toUpperCase(Locale.ROOT))) {
            throw new DateTimeException(date + " is a " + actual.charAt(0)
                    + actual.substring(1).toLowerCase(Locale.ROOT) + "; correct the date or the day of the week");
        }
        return date;
    }

    /** From 1; 0 for an unknown name. */
    private static int month(String text) {
        String start = text.toLowerCase(Locale.ROOT);
        return Character.isDigit(text.charAt(0))
                ? Integer.parseInt(text)
                : MONTHS.stream()
                        .filter(name -> name.startsWith(start))
                        .findFirst()
                        .map(name -> MONTHS.indexOf(name) + 1)
                        .orElse(0);
    }

    private static LocalDateTime onDay(LocalDate date, Matcher parts) {
        int hour = number(parts, "hour");
        int minute = number(parts, "minute");
        int second = number(parts, "second");
        String fraction = parts.group("fraction");
        int nanos = fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9));
        String half = parts.group("half");
        if (half == null && hour == 24 && minute + second + nanos == 0) {
            return date.plusDays(1).atStartOfDay();
        }
        if (minute > 59 || second > 60 || (half == null ? hour > 23 : hour < 1 || hour > 12)) {
            throw new DateTimeException("this time of day does not exist; write it as in " + EXAMPLE);
        }
        int ofDay = half == null ? hour : hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
        // Second 60 is a leap second.
        return date.atTime(ofDay, minute, Math.min(second, 59), nanos);
    }

    private static Instant inZone(LocalDateTime time, String zone) {
        if (zone == null) {
            throw new DateTimeException("expected a time with a zone; write " + time
                    + "Z for UTC, or add an offset, as in " + time + "+01:00");
        }
        ZoneId place = zone(zone);
        List<ZoneOffset> offsets = place.getRules().getValidOffsets(time);
        if (offsets.size() != 1) {
            throw new DateTimeException(time + (offsets.isEmpty() ? " is skipped in " : " occurs twice in ") + place
                    + ", when the clocks change; write an offset instead, as in " + time
                    + place.getRules().getOffset(time));
        }
        return time.toInstant(offsets.getFirst());
    }

    private static ZoneId zone(String text) {
        if (text.matches("(?i)(z|utc|gmt|ut)(\\[utc])?")) {
            return ZoneOffset.UTC;
        }
        Matcher offset = OFFSET.matcher(text);
        if (offset.matches() && number(offset, "hours") < 18 && number(offset, "minutes") < 60) {
            int sign = offset.group("sign").equals("-") ? -1 : 1;
            return ZoneOffset.ofHoursMinutes(sign * number(offset, "hours"), sign * number(offset, "minutes"));
        }
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name ->
                        name.contains("/") && (text.equalsIgnoreCase(name) || text.equalsIgnoreCase("[" + name + "]")))
                .findFirst()
                .map(ZoneId::of)
                .orElseThrow(
                        () -> new DateTimeException(
                                "the zone is unknown, or an abbreviation, which can have several"
                                        + " meanings; write Z, UTC, an offset such as +01:00, or a place such as Europe/Berlin"));
    }

    private static int number(Matcher parts, String name) {
        return parts.group(name) == null ? 0 : Integer.parseInt(parts.group(name));
    }
}
