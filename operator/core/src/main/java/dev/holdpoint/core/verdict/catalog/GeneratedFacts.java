package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Value;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Derives the facts of an {@code awscc} type, whose attributes are CloudFormation's properties in snake case. */
final class GeneratedFacts {
    private GeneratedFacts() {}

    /**
     * The type stays unknown, because the catalog does not know its exposures or policies.
     *
     * @param entries looks up the catalog's types
     */
    static TypeFacts of(
            String name, TemplateType type, Function<String, TypeFacts> entries, Value before, Value after) {
        TypeFacts entry = entries.apply(type.catalogType());
        Holds holds = type.holds().orElse(entry.holds());
        PropertyProtections properties = PropertyProtections.of(
                type,
                entry,
                holds.stateful(),
                before.bare() instanceof Value.Fields(var fields) ? fields.keySet() : Set.of(),
                entries);
        Map<String, SafeSide> sides = new TreeMap<>();
        properties.sides().forEach((path, side) -> sides.putIfAbsent(TemplateType.snakeCase(path), side));
        sides.keySet().removeIf(path -> isFilledIn(path, before.bare(), after.bare()));
        List<String> routine = type.routine().stream()
                .filter(property -> !type.mayReplace().contains(property))
                .toList();
        Traits traits = Traits.ofProperties(
                false,
                snakeCase(properties.backups()),
                snakeCase(properties.standards()),
                snakeCase(Set.of(PropertyProtections.REPLICAS)),
                entry.traits().expires().stream()
                        .filter(ExpiryRule::isForTemplates)
                        .map(rule -> rule.withPaths(TemplateType::snakeCase))
                        .toList(),
                // Expiry rules are left out: their unknown values are not judged, so their updates require approval.
                UpdateEffects.of(snakeCase(routine), sides.keySet()));
        return new TypeFacts(name, false, Holds.NOTHING, sides, false, Optional.empty(), List.of(), traits, "")
                .tightened(holds.stateful() ? holds : Holds.NOTHING, List.of(), List.of(), false);
    }

    /** Each update of this provider may show the attributes that were not set as known after apply. */
    private static boolean isFilledIn(String path, Value before, Value after) {
        return before.at(path).stream().allMatch(Value::isEmpty)
                && after.at(path).stream().anyMatch(Value.Unknown.class::isInstance);
    }

    private static Set<String> snakeCase(Collection<String> paths) {
        return paths.stream().map(TemplateType::snakeCase).collect(Collectors.toSet());
    }
}
