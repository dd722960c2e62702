package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Indexes a plan's resources by configuration address, and the new ones by the names that other resources use for them,
 * because each is looked up many times.
 */
public final class ResourceIndex {
    /** Attributes by which a thing lies elsewhere than its provider says. */
    static final List<String> WHERE = List.of("region", "project");

    /** To make one takes over what an account has had from its first day. */
    private static final Set<String> ADOPTING = Set.of("aws_default_vpc", "aws_default_subnet");

    /** Place → the first of its things that is made: with {@code for_each} there are thousands, all alike. */
    private final Map<String, ClassifiedChange> fresh = new HashMap<>();

    /** Places where something is done to a thing that is there. */
    private final Set<String> touched = new HashSet<>();

    /** Place → addresses that stood there. */
    private final Map<String, Set<String>> before = new HashMap<>();

    /** Name → type → places: thousands may be called alike, and of few types. */
    private final Map<Value, Map<String, Set<String>>> names = new HashMap<>();

    /** Place and one of {@link #WHERE} → what the things that are made there say. */
    private final Map<String, Set<String>> where = new HashMap<>();

    private final Map<Class<?>, Object> derived = new HashMap<>();

    private final boolean forgets;
    private final boolean whole;

    ResourceIndex(Plan plan, List<ClassifiedChange> classified) {
        List<ClassifiedChange> lost =
                classified.stream().filter(ClassifiedChange::lost).toList();

        forgets = lost.stream().anyMatch(one -> one.action().effect() == Effect.FORGET);
        whole = plan.actions().stream()
                .map(PlannedAction::address)
                .collect(Collectors.toSet())
                .containsAll(plan.prior());
        plan.prior()
                .forEach(address -> before.computeIfAbsent(Address.configured(address), place -> new HashSet<>())
                        .add(address));
        for (ClassifiedChange one : classified) {
            String place = Address.configured(one.action().address());
            if (one.action().effect() != Effect.CREATE
                    || ADOPTING.contains(one.action().type())) {
                touched.add(place);
            } else {
                fresh.putIfAbsent(place, one);
                Value after = one.action().after().bare();
                WHERE.forEach(name -> after.at(name)
                        .getFirst()
                        .plain()
                        .ifPresent(word -> where.computeIfAbsent(place + " " + name, any -> new HashSet<>())
                                .add(word)));
                ReferenceTarget.names(one.facts())
                        .distinct()
                        .flatMap(name -> after.at(name).stream())
                        .filter(value -> value.plain().isPresent())
                        .distinct()
                        .forEach(value -> names.computeIfAbsent(value, name -> new HashMap<>())
                                .computeIfAbsent(one.action().type(), type -> new HashSet<>())
                                .add(place));
            }
        }
    }

    /** Computes a value once for all the checks of this plan that share it. */
    public synchronized <T> T once(Class<T> type, Supplier<T> compute) {
        return type.cast(derived.computeIfAbsent(type, any -> compute.get()));
    }

    /** Whether something of it lives on, and no state knows it any more. */
    boolean forgets() {
        return forgets;
    }

    /** Whether the plan says of each thing that was there what becomes of it. */
    boolean isWhole() {
        return whole;
    }

    /**
     * What the plan makes and calls by this name, under any of the attributes that name a thing: type → addresses in the
     * configuration.
     */
    Map<String, Set<String>> named(Value name) {
        return names.getOrDefault(name, Map.of());
    }

    /** What is made at an address in the configuration; one of several instances. */
    public Optional<ClassifiedChange> newAt(String configured) {
        return Optional.ofNullable(fresh.get(configured));
    }

    /** Addresses of what stood at an address in the configuration. */
    public Set<String> before(String configured) {
        return before.getOrDefault(configured, Set.of());
    }

    /** Whether all that stands at an address in the configuration is made by this plan. */
    boolean isNew(String configured) {
        return isOnlyAddedTo(configured) && !before.containsKey(configured);
    }

    /** Whether something is made at an address in the configuration, and what stood there stays as it is. */
    boolean isOnlyAddedTo(String configured) {
        return fresh.containsKey(configured) && !touched.contains(configured);
    }

    /** Whether nothing that is made at an address in the configuration names another region or project than a thing does. */
    boolean liesWith(String configured, Value resource) {
        return WHERE.stream()
                .allMatch(name -> resource.at(name)
                        .getFirst()
                        .plain()
                        .map(word -> Set.of(word).containsAll(where.getOrDefault(configured + " " + name, Set.of())))
                        .orElse(true));
    }
}
