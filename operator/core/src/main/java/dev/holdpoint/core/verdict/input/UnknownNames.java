package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.scan.DeclaredResource.Named;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds what an attribute that is known only after apply refers to. It uses the configuration files if they are
 * available, and otherwise the plan's references.
 */
public final class UnknownNames {
    private UnknownNames() {}

    /** Whether it names something, and nothing but attributes of this kind. */
    public static boolean only(CheckInput seen, ClassifiedChange one, String attribute, Predicate<Named> kind) {
        Set<Named> names = seen.written(one.action())
                .map(written -> written.names().getOrDefault(attribute, Set.of()))
                .orElseGet(() -> byPlan(seen, one, attribute));
        return !names.isEmpty() && names.stream().allMatch(kind);
    }

    /** A plan tells what an expression names and not what it makes of it. */
    private static Set<Named> byPlan(CheckInput seen, ClassifiedChange one, String attribute) {
        return seen.plan().refersTo(one.action(), attribute).stream()
                .flatMap(resource -> seen.plan().attributesOf(resource, one.action(), attribute).stream()
                        .map(name -> new Named(resource, name, true)))
                .collect(Collectors.toSet());
    }

    /** Whether the provider gives it: of some types an {@code arn} is what somebody wrote there. */
    public static boolean isGiven(CheckInput seen, Named name) {
        return !seen.plan().configured().getOrDefault(name.resource(), Map.of()).containsKey(name.attribute())
                && seen.source()
                        .map(tree -> tree.resources().getOrDefault(name.resource(), DeclaredResource.NOWHERE))
                        .filter(written -> written.set().contains(name.attribute()))
                        .isEmpty();
    }
}
