package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the data that expires after an action and did not before, whichever resource had the earlier rules. */
final class ExpiryDiff {
    /** Beyond this many, a rule counts as new unless an old one has the same filters. */
    private static final int MAX_COMPARISONS = 1_000_000;

    private static final String INLINE_RULES = "lifecycle_rule";

    private ExpiryDiff() {}

    static List<Expiry> added(CheckInput seen, ClassifiedChange one) {
        if (one.facts().traits().expires().isEmpty()
                || (one.facts().link().isEmpty() && one.action().effect() != Effect.UPDATE)) {
            return List.of();
        }
        List<ExpiryReader> before = before(seen, one).toList();
        Map<List<String>, Set<Value>> unchanged = before.stream()
                .collect(Collectors.groupingBy(
                        it -> it.rule().attributes(), Collectors.mapping(ExpiryReader::content, Collectors.toSet())));
        List<Expiry> added = ExpiryReader.of(one.facts(), after(seen, one))
                .filter(it -> !unchanged
                        .getOrDefault(it.rule().attributes(), Set.of())
                        .contains(it.content()))
                .flatMap(ExpiryReader::expiries)
                .filter(now -> !now.isHousekeeping())
                .toList();
        if (added.isEmpty()) {
            return added;
        }
        List<Expiry> old = before.stream().flatMap(ExpiryReader::expiries).toList();
        Map<String, List<Expiry>> byScope = old.stream().collect(Collectors.groupingBy(ExpiryDiff::scope));
        int most = Math.max(1, MAX_COMPARISONS / added.size());
        return added.stream()
                .filter(now -> Stream.concat(byScope.getOrDefault(scope(now), List.of()).stream(), old.stream())
                        .limit(most)
                        .noneMatch(it -> it.includes(now)))
                .toList();
    }

    /** The {@code awscc} provider shows a rule's unset attributes as known after apply, so only its known values count. */
    private static Value after(CheckInput seen, ClassifiedChange one) {
        boolean generated = seen.terms()
                .catalog()
                .cloudFormation()
                .generated(one.action().type())
                .isPresent();
        return generated ? known(seen.chosen(one)) : seen.chosen(one);
    }

    private static Value known(Value value) {
        if (value instanceof Value.Many(var items)) {
            return new Value.Many(items.stream().map(ExpiryDiff::known).toList());
        }
        if (value instanceof Value.Fields(var fields)) {
            return Value.Fields.of(fields.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, it -> known(it.getValue()))));
        }
        return value instanceof Value.Unknown ? Value.nothing() : value;
    }

    /** Once a lifecycle configuration is forgotten, no plan shows these filters, or that an edit of the bucket drops them. */
    static Optional<Expiry> filteredUnseen(ClassifiedChange forgotten) {
        return rules(Stream.of(forgotten))
                .flatMap(ExpiryReader::expiries)
                .filter(it -> it.hasSizeOrVersionFilter() && !it.isHousekeeping())
                .findFirst();
    }

    private static String scope(Expiry expiry) {
        return expiry.oldVersions() + expiry.prefix() + expiry.filters();
    }

    private static Stream<ExpiryReader> before(CheckInput seen, ClassifiedChange one) {
        ExistingResources existing = ExistingResources.of(seen);
        Optional<String> link = one.facts().link();
        if (link.isEmpty()) {
            // Any edit writes all the rules again, so even one that looks unchanged loses its hidden filters.
            boolean edited = !one.action()
                    .before()
                    .bare()
                    .at(INLINE_RULES)
                    .equals(seen.chosen(one).at(INLINE_RULES));
            return rules(Stream.concat(
                    Stream.of(one).filter(it -> !(edited && mirrorsRules(seen, it))), existing.expirySettingsOf(one)));
        }
        Value name = one.action().after().bare().at(link.get()).getFirst();
        if (name.equals(one.action().before().bare().at(link.get()).getFirst())) {
            return rules(Stream.of(one));
        }

        List<ClassifiedChange> targets = name.plain().isEmpty()
                ? List.of()
                : existing.named(CloudTarget.linked(
                                seen, one, link.get(), one.action().after()))
                        .toList();
        List<ClassifiedChange> settings =
                targets.stream().flatMap(existing::expirySettingsOf).toList();
        return targets.size() == 1
                ? rules(settings.isEmpty() ? targets.stream().filter(it -> !mirrorsRules(seen, it)) : settings.stream())
                : Stream.empty();
    }

    /** An S3 bucket repeats the rules that were set elsewhere, but without their size and version filters. */
    private static boolean mirrorsRules(CheckInput seen, ClassifiedChange one) {
        return one.action().type().equals("aws_s3_bucket")
                && one.member().isEmpty()
                && (rules(ExistingResources.of(seen).expirySettingsOf(one))
                                .findAny()
                                .isPresent()
                        || !seen.traced().mayHaveSet(one.action(), INLINE_RULES));
    }

    private static Stream<ExpiryReader> rules(Stream<ClassifiedChange> resources) {
        return resources.flatMap(
                it -> ExpiryReader.of(it.facts(), it.action().before().bare()));
    }
}
