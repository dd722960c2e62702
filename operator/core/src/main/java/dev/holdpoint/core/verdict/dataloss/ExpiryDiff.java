package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the data that expires after an action and did not before, whichever resource had the earlier rules. */
final class ExpiryDiff {
    /** S3 allows a bucket this many rules. */
    private static final int MAX_COMPARED = 1_000;

    private ExpiryDiff() {}

    static List<Expiry> added(CheckInput seen, ClassifiedChange one) {
        if (one.facts().traits().expires().isEmpty()
                || (one.facts().link().isEmpty() && one.action().effect() != Effect.UPDATE)) {
            return List.of();
        }
        List<ExpiryReader> before = before(seen, one).limit(MAX_COMPARED).toList();
        Set<ExpiryReader> unchanged = new HashSet<>(before);
        List<Expiry> old = before.stream().flatMap(ExpiryReader::expiries).toList();
        return ExpiryReader.of(one.facts(), seen.chosen(one))
                .filter(block -> !unchanged.contains(block))
                .flatMap(ExpiryReader::expiries)
                .filter(now -> one.facts().link().isPresent()
                        || !one.action()
                                .before()
                                .bare()
                                .at(now.path())
                                .equals(one.action().after().bare().at(now.path()))
                        || one.member().isPresent())
                .filter(now -> !now.isHousekeeping() && old.stream().noneMatch(it -> it.includes(now)))
                .distinct()
                .toList();
    }

    private static Stream<ExpiryReader> before(CheckInput seen, ClassifiedChange one) {
        ExistingResources existing = ExistingResources.of(seen);
        Optional<String> link = one.facts().link();
        if (link.isEmpty()) {
            return rules(Stream.concat(Stream.of(one), existing.expirySettingsOf(one)));
        }
        Value name = one.action().after().bare().at(link.get()).getFirst();
        if (name.equals(one.action().before().bare().at(link.get()).getFirst())) {
            return rules(Stream.of(one));
        }
        // A bucket repeats the rules of its lifecycle configuration, but without some of their filters.
        List<ClassifiedChange> targets = name.plain().isEmpty()
                ? List.of()
                : existing.named(CloudTarget.linked(
                                seen, one, link.get(), one.action().after()))
                        .toList();
        List<ClassifiedChange> settings =
                targets.stream().flatMap(existing::expirySettingsOf).toList();
        return targets.size() == 1 ? rules((settings.isEmpty() ? targets : settings).stream()) : Stream.empty();
    }

    private static Stream<ExpiryReader> rules(Stream<ClassifiedChange> resources) {
        return resources.flatMap(
                it -> ExpiryReader.of(it.facts(), it.action().before().bare()));
    }
}
