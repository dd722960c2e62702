package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Quantity;
import dev.holdpoint.core.verdict.network.Cidrs;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Compares the conditions of IAM policy statements. A condition maps an operator and a key to values, of which one must
 * match, or none if the operator is negated. The operators are those of AWS's reference "IAM JSON policy elements:
 * Condition operators".
 */
final class PolicyConditions {
    /** A second factor, an encrypted line. */
    private static final Set<String> STRICTER = Set.of("aws:multifactorauthpresent", "aws:securetransport");

    private static final Set<String> SERVICES = Set.of("aws:viaawsservice", "aws:principalisawsservice");

    /** Where a request comes from. */
    private static final Set<String> PLACES =
            Set.of("aws:sourceip", "aws:sourcevpc", "aws:sourcevpce", "aws:vpcsourceip");

    /** Who makes a request, or through which service or access point. */
    private static final Pattern CALLERS = Pattern.compile(
            "aws:(principal(arn|account|orgid|orgpaths|type|servicename(slist)?|tag/.+)|userid|username|source(arn|account|orgid|orgpaths|identity)|calledvia.*)|s3:dataaccesspoint(arn|account)|kms:(calleraccount|viaservice)");

    /** Before and behind the operator itself. */
    private static final Pattern AROUND = Pattern.compile("^For(AnyValue|AllValues):|IfExists$");

    /** For each value: two lists of them are sorted, or read as addresses. */
    private static final int STEPS = 500;

    private PolicyConditions() {}

    /**
     * Whether the one hold only where the others do as well. What their values do not prove is not so.
     *
     * @param denies whether they are those of a denial: there a switch that is turned over spares what was denied
     */
    static boolean within(
            ComparisonBudget effort, Map<String, Set<String>> narrow, Map<String, Set<String>> wide, boolean denies) {
        return wide.entrySet().stream().allMatch(condition -> {
            Set<String> values = narrow.get(condition.getKey());
            return values != null
                    && effort.allows((double) STEPS
                            * (values.size() + condition.getValue().size()))
                    && (values.equals(condition.getValue())
                            || asksMore(condition.getKey(), values, denies)
                            || within(effort, operator(condition.getKey()), values, condition.getValue()));
        });
    }

    /** Whether a denial under this condition spares whoever comes from some place. */
    static boolean sparesAPlace(String condition) {
        return operator(condition).contains("Not") && PLACES.contains(condition.substring(condition.indexOf(' ') + 1));
    }

    /** Whether a denial under this condition spares only the callers that it names. */
    static boolean sparesACaller(String condition) {
        return operator(condition).contains("Not")
                && CALLERS.matcher(condition.substring(condition.indexOf(' ') + 1))
                        .matches();
    }

    /** Whether it only asks that a request has one of the keys above, as most do. */
    static boolean isAboutPresence(String condition) {
        String key = condition.substring(condition.indexOf(' ') + 1);
        return operator(condition).equals("Null")
                && (PLACES.contains(key) || CALLERS.matcher(key).matches());
    }

    /** What spares AWS's own services spares no person. */
    static boolean isAboutServices(String condition) {
        return SERVICES.contains(condition.substring(condition.indexOf(' ') + 1));
    }

    private static String operator(String condition) {
        return AROUND.matcher(condition.substring(0, condition.indexOf(' '))).replaceAll("");
    }

    /** What a switch means is known of these alone; others turn a check off by "true". */
    private static boolean asksMore(String condition, Set<String> values, boolean denies) {
        return !denies
                && operator(condition).equals("Bool")
                && STRICTER.contains(condition.substring(condition.indexOf(' ') + 1))
                && values.equals(Set.of("true"));
    }

    private static boolean within(ComparisonBudget effort, String operator, Set<String> narrow, Set<String> wide) {
        return switch (operator) {
            case "StringLike", "ArnLike", "ArnEquals" -> covered(effort, narrow, wide);
            case "StringNotLike", "ArnNotLike", "ArnNotEquals" -> covered(effort, wide, narrow);
            case "IpAddress" -> Cidrs.within(narrow, wide);
            case "NotIpAddress" -> Cidrs.within(wide, narrow);
            case "StringNotEquals", "StringNotEqualsIgnoreCase", "NumericNotEquals", "DateNotEquals" ->
                narrow.containsAll(wide);
            case "NumericLessThan", "NumericLessThanEquals" -> atMost(narrow, wide);
            case "NumericGreaterThan", "NumericGreaterThanEquals" -> atMost(wide, narrow);
            case "Bool" -> false;
            default -> wide.containsAll(narrow);
        };
    }

    /** Whether one of the patterns fits each of them. */
    static boolean covered(ComparisonBudget effort, Set<String> some, Set<String> patterns) {
        return some.stream()
                .allMatch(one ->
                        patterns.contains(one) || patterns.stream().anyMatch(pattern -> effort.matches(pattern, one)));
    }

    private static boolean atMost(Set<String> some, Set<String> others) {
        Optional<BigDecimal> one = single(some);
        Optional<BigDecimal> other = single(others);
        return one.isPresent() && other.isPresent() && one.get().compareTo(other.get()) <= 0;
    }

    private static Optional<BigDecimal> single(Set<String> values) {
        return values.size() == 1
                ? values.stream().min(Comparator.naturalOrder()).flatMap(Quantity::of)
                : Optional.empty();
    }
}
