package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.attributes.Spelling;
import dev.holdpoint.core.verdict.attributes.UndoneValue;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changes made outside Holdpoint that a plan takes back. */
final class HandFixes {
    private final CheckInput seen;
    private final Spelling spelling;

    /**
     * @param values empty if the resource was deleted, and the plan creates it again
     * @param storedBy the change whose apply stored the fix in the state, so that the refresh no longer shows it
     */
    record Undone(PlannedAction action, List<UndoneValue> values, Optional<String> storedBy) {}

    HandFixes(CheckInput seen) {
        this.seen = seen;
        this.spelling = new Spelling(seen.terms().catalog());
    }

    List<Undone> undone() {
        Map<String, PlannedAction> drift = new HashMap<>();
        seen.plan().drift().forEach(it -> drift.put(it.address(), it));
        List<EarlierOrders.Unfinished> earlier = seen.background().orders().unfinished().stream()
                .filter(it -> !it.effects().of(OrderEffects.Kind.HAND_FIX).isEmpty())
                .toList();
        if (drift.isEmpty() && earlier.isEmpty()) {
            return List.of();
        }
        OwnRoutes routes = new OwnRoutes(seen.plan());
        Drifted drifted = new Drifted(seen);
        List<Undone> found = new ArrayList<>();
        for (PlannedAction action : seen.plan().effective()) {
            if (!counts(action) || action.after().isEmpty()) {
                continue;
            }
            Optional<Undone> fresh = Optional.ofNullable(
                            drift.getOrDefault(action.address(), drift.get(action.stateAddress())))
                    .flatMap(outside -> refreshed(action, outside, routes, drifted));
            fresh.ifPresent(found::add);
            earlier.stream()
                    .flatMap(order -> stored(action, order, fresh).stream())
                    .findFirst()
                    .ifPresent(found::add);
        }
        return found;
    }

    /**
     * The fixes that this plan's apply stores in the state, for {@link OrderEffects.Kind#HAND_FIX}. A refresh-only apply stores all of them.
     * A full one may fail after it has stored a fix, and before it has undone it.
     */
    Stream<String> toRecord() {
        if (!seen.onlyRefreshes()) {
            return undone().stream()
                    .filter(any -> !seen.background().scope().isPartial())
                    .flatMap(it -> it.values().isEmpty()
                            ? Stream.of(it.action().address())
                            : it.values().stream().map(value -> it.action().address() + "." + value.attribute()));
        }
        return seen.plan().drift().stream()
                .filter(this::counts)
                .flatMap(it -> it.effect() == Effect.DELETE
                        ? Stream.of(it.address())
                        : changed(it.before(), it.after()).map(name -> it.address() + "." + name));
    }

    private boolean counts(PlannedAction action) {
        return action.managed()
                && !action.type().startsWith(RealityLost.OF_ONE_MACHINE)
                && seen.terms().driftIgnored().stream().noneMatch(it -> Guard.fitsAddress(it, action.address()));
    }

    private Optional<Undone> refreshed(PlannedAction action, PlannedAction outside, OwnRoutes routes, Drifted drifted) {
        if (outside.effect() == Effect.DELETE) {
            return Optional.of(new Undone(action, List.of(), Optional.empty()))
                    .filter(any -> action.effect() == Effect.CREATE);
        }
        PlannedAction shown = shown(action);
        Value stored = seen.traced().byName().apply(outside.before());
        Value found =
                routes.without(outside.of(outside.before(), shown.before())).after();
        List<UndoneValue> values = changed(outside.before(), outside.after())
                .filter(name -> isChosen(action, name) && !drifted.mayMirrorAnotherResource(action, name))
                .flatMap(name ->
                        UndoneValue.in(spelling, name, at(stored, name), at(found, name), at(shown.after(), name))
                                .stream())
                .toList();
        return undone(action, values, Optional.empty());
    }

    /** @param fresh what the refresh says about the same resource */
    private Optional<Undone> stored(PlannedAction action, EarlierOrders.Unfinished order, Optional<Undone> fresh) {
        OrderEffects effects = order.effects();
        if (action.effect() == Effect.CREATE) {
            return Optional.of(new Undone(action, List.of(), Optional.of(order.change())))
                    .filter(any -> fresh.isEmpty() && effects.has(OrderEffects.Kind.HAND_FIX, action.address()));
        }
        Set<String> named = fresh.stream()
                .flatMap(it -> it.values().stream())
                .map(UndoneValue::attribute)
                .collect(Collectors.toSet());
        PlannedAction shown = shown(action);
        List<UndoneValue> values = changed(action.before(), action.after())
                .filter(name -> !named.contains(name) && isChosen(action, name))
                .filter(name -> effects.has(OrderEffects.Kind.HAND_FIX, action.stateAddress() + "." + name))
                // The former value is gone, so the planned one is used.
                .flatMap(name -> UndoneValue.in(
                        spelling, name, at(shown.after(), name), at(shown.before(), name), at(shown.after(), name))
                        .stream())
                .toList();
        return undone(action, values, Optional.of(order.change()));
    }

    /** The AWS provider repeats each tag in {@code tags_all}. */
    private static Optional<Undone> undone(PlannedAction action, List<UndoneValue> values, Optional<String> storedBy) {
        Set<String> paths = values.stream().map(UndoneValue::path).collect(Collectors.toSet());
        List<UndoneValue> distinct = values.stream()
                .filter(it -> !it.attribute().equals("tags_all")
                        || !paths.contains(it.path().replaceFirst("_all", "")))
                .toList();
        return distinct.isEmpty() ? Optional.empty() : Optional.of(new Undone(action, distinct, storedBy));
    }

    /** False for an attribute that the provider computes during the apply. */
    private boolean isChosen(PlannedAction action, String attribute) {
        return !(at(action.after(), attribute).bare() instanceof Value.Unknown)
                || seen.plan()
                        .configured()
                        .getOrDefault(Address.configured(action.address()), Map.of())
                        .containsKey(attribute);
    }

    /** The action with every value marked that the review's diff masks. */
    private PlannedAction shown(PlannedAction action) {
        PlannedAction traced = seen.traced()
                .shown(action)
                .filter(it -> it.effect() == action.effect())
                .findFirst()
                .orElse(action);
        return traced.of(
                seen.traced().byName().apply(traced.before()),
                seen.traced().byName().apply(traced.after()));
    }

    private Stream<String> changed(Value before, Value after) {
        return Stream.of(before.bare(), after.bare())
                .flatMap(side -> side instanceof Value.Fields(var fields) ? fields.keySet().stream() : Stream.empty())
                .distinct()
                .sorted()
                .filter(name -> !spelling.same(at(before, name), at(after, name)));
    }

    private static Value at(Value resource, String attribute) {
        if (resource instanceof Value.Secret(var inside)) {
            return new Value.Secret(at(inside, attribute));
        }
        return resource instanceof Value.Fields(var fields)
                ? fields.getOrDefault(attribute, Value.nothing())
                : Value.nothing();
    }
}
