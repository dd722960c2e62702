package dev.holdpoint.core.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Constraints on versions, as {@code ~> 5.1, != 5.1.3}: the language of the engines, for versions of numbers alone. */
public final class VersionRange {
    private static final Pattern ONE = Pattern.compile("(=|!=|>=|<=|>|<|~>)? *v?([0-9]{1,9}(?:\\.[0-9]{1,9}){0,3})");

    private static final Pattern EXACT =
            Pattern.compile("[0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9}([-+][0-9A-Za-z.+-]{1,64})?");

    /** Operator, numbers and prerelease; build metadata does not count. */
    private static final Pattern OF_PROVIDER =
            Pattern.compile(ONE.pattern() + "(?:-([0-9A-Za-z.-]{1,64}))?(?:\\+[0-9A-Za-z.+-]{1,64})?");

    private static final Comparator<String> RELEASE_LAST = Comparator.nullsLast(Comparator.naturalOrder());

    private VersionRange() {}

    /** Whether this is one full version, such as {@code 5.100.0} or {@code 6.0.0-beta1}. */
    public static boolean isExact(String version) {
        return EXACT.matcher(version).matches();
    }

    /** Whether these are constraints on a provider's version at all. */
    public static boolean isValid(String constraints) {
        return Arrays.stream(constraints.split(",", -1))
                .allMatch(one -> OF_PROVIDER.matcher(one.strip()).matches());
    }

    /**
     * Whether a provider's version fits. Unlike for modules, {@code ~> 5} means {@code ~> 5.0}, and a prerelease is
     * compared like any version: it comes just before its release.
     */
    public static boolean allowsProvider(String constraints, String version) {
        Matcher given = OF_PROVIDER.matcher(version);
        return given.matches()
                && Arrays.stream(constraints.split(",", -1))
                        .map(one -> OF_PROVIDER.matcher(one.strip()))
                        .allMatch(constraint -> constraint.matches() && allowsProvider(constraint, given));
    }

    private static boolean allowsProvider(Matcher constraint, Matcher version) {
        List<Integer> wanted = numbers(constraint.group(2));
        if (wanted.size() == 1) {
            wanted.add(0);
        }
        List<Integer> numbers = numbers(version.group(2));
        int order = compare(numbers, wanted);
        if (order == 0) {
            order = RELEASE_LAST.compare(version.group(3), constraint.group(3));
        }
        return holds(constraint.group(1), wanted, numbers, order);
    }

    /** Whether a version may be chosen unasked, or these constraints name it: the engines choose no other prerelease. */
    public static boolean isSelectable(String version, List<String> constraints) {
        return isPlain(version)
                || constraints.stream()
                        .flatMap(all -> Arrays.stream(all.split(",", -1)))
                        .anyMatch(
                                one -> one.strip().replaceFirst("^(= *)?v?", "").equals(version));
    }

    /** Whether a version fits; one with a suffix (a release candidate) only when it is asked for by its name. */
    public static boolean holds(String constraints, String version) {
        if (constraints.strip().replaceFirst("^(= *)?v?", "").equals(bare(version))) {
            return true;
        }
        if (!isPlain(version)) {
            return false;
        }
        List<Integer> numbers = numbers(version);
        for (String one : constraints.split(",", -1)) {
            Matcher constraint = ONE.matcher(one.strip());
            if (!constraint.matches() || !holds(constraint.group(1), numbers(constraint.group(2)), numbers)) {
                return false;
            }
        }
        return true;
    }

    private static boolean holds(String operator, List<Integer> wanted, List<Integer> version) {
        return holds(operator, wanted, version, compare(version, wanted));
    }

    private static boolean holds(String operator, List<Integer> wanted, List<Integer> version, int order) {
        return switch (operator == null ? "=" : operator) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            // The last number may rise, those before it stay.
            default -> {
                int fixed = wanted.size() - 1;
                yield order >= 0
                        && compare(version.subList(0, Math.min(fixed, version.size())), wanted.subList(0, fixed)) == 0;
            }
        };
    }

    /** Orders two versions; one that is no mere number comes before all that are, and beside its like. */
    public static int compare(String one, String other) {
        boolean plain = isPlain(one);
        return plain && isPlain(other) ? compare(numbers(one), numbers(other)) : Boolean.compare(plain, isPlain(other));
    }

    /** The engines accept a {@code v} before a version. */
    public static String bare(String version) {
        return version.startsWith("v") ? version.substring(1) : version;
    }

    private static boolean isPlain(String version) {
        Matcher exact = ONE.matcher(version);
        return exact.matches() && exact.group(1) == null;
    }

    private static List<Integer> numbers(String text) {
        List<Integer> all = new ArrayList<>();
        for (String number : bare(text).split("\\.", -1)) {
            all.add(Integer.valueOf(number));
        }
        return all;
    }

    /** A missing number is a zero. */
    private static int compare(List<Integer> one, List<Integer> other) {
        for (int i = 0; i < Math.max(one.size(), other.size()); i++) {
            int order = Integer.compare(i < one.size() ? one.get(i) : 0, i < other.size() ? other.get(i) : 0);
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    /** Whether an engine release fits {@code required_version}, where {@code ~> 1} allows every release. */
    public static boolean allowsEngine(List<String> constraints, String version) {
        return constraints.stream()
                .allMatch(one -> allowsProvider(one.replaceAll("~> *v?([0-9]+) *(,|$)", ">= $1$2"), version));
    }

    /** The versions that constraints name, each followed by its next patch. If any version fits them all, one of these or 0.0.0 does. */
    public static Stream<String> bounds(List<String> constraints) {
        return OF_PROVIDER.matcher(String.join(",", constraints)).results().flatMap(bound -> {
            List<Integer> parts = numbers(bound.group(2) + ".0.0");
            String series = parts.get(0) + "." + parts.get(1) + ".";
            return Stream.of(
                    series + parts.get(2) + (bound.group(3) == null ? "" : "-" + bound.group(3)),
                    series + (parts.get(2) + 1));
        });
    }
}
