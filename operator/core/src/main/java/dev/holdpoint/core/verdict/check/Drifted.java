package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges drift as if it were planned, with the rules for planned changes. Drift that the plan reverts is omitted. */
final class Drifted {
    private static final List<Check> RULES = List.of(new NetworkExposure(), new IdentityWidened(), new ActsLater());
    private static final String ANY = "*";

    private final CheckInput seen;

    /** What the plan does to the things that changed outside, by address. */
    private final Map<String, List<PlannedAction>> planned;

    Drifted(CheckInput seen) {
        this.seen = seen;
        Set<String> changed =
                seen.plan().drift().stream().map(PlannedAction::address).collect(Collectors.toSet());
        planned = seen.plan().actions().stream()
                .filter(action -> changed.contains(action.address()))
                .collect(Collectors.groupingBy(PlannedAction::address));
    }

    /** Of single attributes that open a thing by one word: nothing but somebody's hand turns such a switch. */
    List<Finding> byHand() {
        return judge(traits -> Stream.concat(
                        traits.acts().entrySet().stream(),
                        Stream.of(traits.exposures(), traits.privileges())
                                .flatMap(paths -> paths.entrySet().stream())
                                .filter(path -> !isFilled(traits, path.getKey())))
                .filter(path -> !path.getValue().contains(ANY))
                .map(Map.Entry::getKey));
    }

    /**
     * Of lists of rules, of policies, and of who may do what. These also stand in resources of their own, and providers tell of what those did as
     * drift of the thing, one refresh after each apply.
     */
    List<Finding> byWhomever() {
        return judge(traits -> Stream.of(
                        traits.ingresses().stream().map(Traits.Ingress::in).filter(path -> !path.isEmpty()),
                        traits.policies().stream(),
                        Stream.of(traits.exposures(), traits.privileges())
                                .flatMap(paths -> paths.keySet().stream())
                                .filter(path -> isFilled(traits, path)))
                .flatMap(paths -> paths));
    }

    private static boolean isFilled(Traits traits, String path) {
        return traits.filled().contains(path.split("\\.", 2)[0]);
    }

    private List<Finding> judge(Function<Traits, Stream<String>> paths) {
        Plan plan = seen.plan();
        if (plan.drift().isEmpty()) {
            return List.of();
        }
        List<PlannedAction> changes = plan.drift().stream()
                .filter(action -> action.managed() && action.effect() == Effect.UPDATE)
                .map(action -> {
                    Traits traits = seen.terms()
                            .catalog()
                            .facts(action, action.address())
                            .traits();
                    return only(
                            paths.apply(traits)
                                    .map(path -> path.split("\\.", 2)[0])
                                    .filter(Predicate.not(putBack(action)))
                                    .collect(Collectors.toSet()),
                            action);
                })
                .toList();
        Plan outside = new Plan(
                plan.engine(),
                plan.health(),
                changes,
                List.of(),
                List.of(),
                plan.prior(),
                List.of(),
                List.of(),
                plan.configured(),
                plan.variables(),
                plan.words());
        CheckInput all = CheckInput.of(outside, seen.terms());
        return RULES.stream().flatMap(rule -> rule.judge(all).stream()).toList();
    }

    /** Whether the plan gives an attribute of the thing the value again that it had before. */
    private Predicate<String> putBack(PlannedAction drifted) {
        Map<String, Value> before = attributes(drifted.before());
        List<Map<String, Value>> after = planned.getOrDefault(drifted.address(), List.of()).stream()
                .map(action -> attributes(action.after()))
                .toList();
        return name -> after.stream().anyMatch(resource -> Objects.equals(resource.get(name), before.get(name)));
    }

    /** Whether the plan leaves the thing at least as well protected as it was before somebody changed it. */
    boolean isPutBack(LoweredProtection lowered) {
        PlannedAction drifted = lowered.one().action();
        return planned.getOrDefault(drifted.address(), List.of()).stream()
                .filter(action -> !action.effect().isIdle() && !action.after().isEmpty())
                .anyMatch(action -> lowered.sides().entrySet().stream()
                        .noneMatch(side -> side.getValue()
                                .lowers(
                                        drifted.before().bare().at(side.getKey()),
                                        action.after().bare().at(side.getKey()))));
    }

    /**
     * Whether the configuration leaves the attribute to separate resources, as a route table's {@code route} to {@code aws_route}. The
     * provider reports their work as drift in the next refresh. A critical protection is never excused.
     */
    boolean mayMirrorAnotherResource(LoweredProtection lowered) {
        return lowered.tier() != Tier.CRITICAL
                && mayMirrorAnotherResource(
                        lowered.one().action(), lowered.path().split("\\.", 2)[0]);
    }

    boolean mayMirrorAnotherResource(PlannedAction action, String attribute) {
        Plan plan = seen.plan();
        String parent = Address.configured(action.address());
        return !plan.configured().getOrDefault(parent, Map.of()).containsKey(attribute)
                && plan.actions().stream()
                        .filter(child -> child.type().endsWith("_" + attribute)
                                && plan.prior().contains(child.address()))
                        .anyMatch(
                                child -> plan
                                        .configured()
                                        .getOrDefault(Address.configured(child.address()), Map.of())
                                        .keySet()
                                        .stream()
                                        .anyMatch(argument ->
                                                plan.refersTo(child, argument).equals(Optional.of(parent))));
    }

    private static Map<String, Value> attributes(Value resource) {
        return Canonical.of(resource) instanceof Value.Fields(var fields) ? fields : Map.of();
    }

    private static PlannedAction only(Set<String> names, PlannedAction action) {
        return action.of(only(names, action.before()), only(names, action.after()));
    }

    private static Value only(Set<String> names, Value resource) {
        if (!(resource.bare() instanceof Value.Fields(var fields))) {
            return resource;
        }
        Map<String, Value> kept = new HashMap<>(fields);
        kept.keySet().retainAll(names);
        return Value.Fields.of(kept);
    }
}
