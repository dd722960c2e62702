package dev.holdpoint.core.verdict.catalog;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Period;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/** Numbers and durations as providers write them, to tell the larger of two. */
public final class Quantity {
    /** A first look, since failing to parse costs more. */
    private static final Pattern DURATION = Pattern.compile("P[0-9YWDTHMS.]+|(\\d+h)?(\\d+m)?(\\d+s)?");

    private Quantity() {}

    /** The number in a text, or the seconds in one like {@code 7d}, {@code 720h0m0s} or {@code P30D}; empty when it is neither. */
    public static Optional<BigDecimal> of(String text) {
        // A first look: most texts are no numbers, and an exception for each takes long.
        if (text.isEmpty() || !(Character.isDigit(text.charAt(0)) || "+-.P".indexOf(text.charAt(0)) >= 0)) {
            return Optional.empty();
        }
        int end = Math.max(0, text.length() - 1);
        int seconds = switch (text.substring(end)) {
            case "s" -> 1;
            case "m" -> 60;
            case "h" -> 60 * 60;
            case "d" -> 24 * 60 * 60;
            default -> 0;
        };
        try {
            return text.length() > 40
                    ? Optional.empty()
                    : Optional.of(
                            seconds == 0
                                    ? new BigDecimal(text)
                                    : new BigDecimal(text.substring(0, end)).multiply(BigDecimal.valueOf(seconds)));
        } catch (NumberFormatException e) {
            return duration(text);
        }
    }

    /** As Go and ISO 8601 write one. */
    private static Optional<BigDecimal> duration(String text) {
        if (!DURATION.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            String[] parts = (text.startsWith("P") ? text : "PT" + text).split("T", 2);
            Period days = parts[0].equals("P") && parts.length > 1 ? Period.ZERO : Period.parse(parts[0]);
            Duration hours = parts.length > 1 ? Duration.parse("PT" + parts[1]) : Duration.ZERO;
            // A month is a twelfth of 365 days: enough to tell the longer of two.
            long seconds = days.toTotalMonths() * (Duration.ofDays(365).toSeconds() / 12)
                    + Duration.ofDays(days.get(ChronoUnit.DAYS)).toSeconds();
            return Optional.of(BigDecimal.valueOf(seconds).add(BigDecimal.valueOf(hours.toSeconds())));
        } catch (DateTimeParseException | ArithmeticException e) {
            return Optional.empty();
        }
    }
}
