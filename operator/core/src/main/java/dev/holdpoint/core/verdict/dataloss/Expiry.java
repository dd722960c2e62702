package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.verdict.catalog.Quantity;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The data that one rule deletes, independent of the rule's name and syntax.
 *
 * @param path the attribute that contains the rule
 * @param oldVersions whether it leaves current data alone
 * @param thresholds the ages, dates and counts that the data must all reach
 * @param filters name → the values of which the data must have one
 * @param known whether all of this is known before the apply
 */
record Expiry(
        String path,
        boolean oldVersions,
        SortedMap<String, String> thresholds,
        String prefix,
        SortedMap<String, Set<String>> filters,
        boolean known) {

    private static final BigDecimal ENOUGH_DAYS = BigDecimal.valueOf(30);

    /** Other ages count from a version's creation, and may have passed by the time it is overwritten. */
    private static final Set<String> SINCE_REPLACED = Set.of("days", "days_since_noncurrent_time");

    /** Whether it deletes only old versions, and leaves time to notice a mistake. */
    boolean isHousekeeping() {
        return oldVersions
                && thresholds.entrySet().stream()
                        .filter(it -> SINCE_REPLACED.contains(it.getKey()))
                        .flatMap(it -> Quantity.of(it.getValue()).stream())
                        .anyMatch(days -> days.compareTo(ENOUGH_DAYS) >= 0);
    }

    /** Whether it spares objects by their size or their number of versions, which an S3 bucket's own rules cannot express. */
    boolean hasSizeOrVersionFilter() {
        return Stream.concat(thresholds.keySet().stream(), filters.keySet().stream())
                .anyMatch(name -> name.startsWith("object_size_") || name.equals("newer_noncurrent_versions"));
    }

    /** Whether this rule deletes all that the other one does, and no later. */
    boolean includes(Expiry other) {
        return known
                && oldVersions == other.oldVersions
                && other.prefix.startsWith(prefix)
                && thresholds.entrySet().stream()
                        .allMatch(it -> isAtMost(it.getValue(), other.thresholds.getOrDefault(it.getKey(), "")))
                && filters.entrySet().stream()
                        .allMatch(it -> other.filters.containsKey(it.getKey())
                                && it.getValue().containsAll(other.filters.get(it.getKey())));
    }

    private static boolean isAtMost(String one, String other) {
        return one.equals(other)
                || amount(one)
                        .flatMap(first -> amount(other).map(second -> first.compareTo(second) <= 0))
                        .orElse(false);
    }

    private static Optional<BigDecimal> amount(String text) {
        try {
            return Quantity.of(text)
                    .or(() -> Optional.of(
                            BigDecimal.valueOf(OffsetDateTime.parse(text.contains("T") ? text : text + "T00:00:00Z")
                                    .toEpochSecond())));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Such as {@code current data, days 7, prefix tmp/}. Signed lifts contain this text. */
    String words() {
        StringJoiner words = new StringJoiner(", ").add(oldVersions ? "old versions" : "current data");
        thresholds.forEach((name, value) -> words.add(name + " " + value));
        if (!prefix.isEmpty()) {
            words.add("prefix " + prefix);
        }
        filters.forEach((name, values) -> words.add(name + " " + String.join(" or ", values)));
        return words + (known ? "" : ", partly unknown");
    }
}
