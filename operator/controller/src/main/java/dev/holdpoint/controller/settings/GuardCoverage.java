package dev.holdpoint.controller.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.Lift;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the resources in a stack's current state that a guard covers, because a guard with a typo protects nothing.
 */
final class GuardCoverage {
    private static final int MOST_NAMED = 64;

    private final Ports ports;
    private final Map<String, Known> states = new HashMap<>();

    private final Function<String, Optional<StackState>> stateOf;

    GuardCoverage(Ports ports) {
        this(ports, ports.stateStore()::find);
    }

    /** @param stateOf finds a stack's StackState */
    GuardCoverage(Ports ports, Function<String, Optional<StackState>> stateOf) {
        this.ports = ports;
        this.stateOf = stateOf;
    }

    private final Map<String, Remembered> covers = new HashMap<>();

    /** What stood in a stack's state when it was last read. */
    private record Known(String digest, Set<String> managed) {}

    /**
     * What a guard protects.
     *
     * @param covered things in the current state
     * @param lifted those of them for which it is lifted at this moment, at most 64 addresses
     * @param missing what the guard names and nothing in the state fits, at most 64
     */
    record Cover(int covered, List<String> lifted, List<String> missing) {}

    /**
     * Empty while the state cannot be read.
     *
     * @param lifts of this guard, as the ledger has them
     */
    Optional<Cover> of(DeletionGuard object, List<Lift> lifts) {
        Guard guard = EffectivePolicies.guard(object.getMetadata().getName(), object.getSpec());
        List<ChangePolicy> policies = policies(object.getSpec().stack);
        Instant now = ports.clock().instant();
        List<String> lifted = lifts.stream()
                .filter(lift -> now.isBefore(lift.until()))
                .map(Lift::address)
                .distinct()
                .toList();
        return managed(object.getSpec().stack).map(known -> {
            // Thousands of things times hundreds of patterns, every few seconds: only when something is another one.
            String key = known.digest() + " " + object.getMetadata().getGeneration() + " "
                    + policies.stream()
                            .map(policy -> policy.getMetadata().getUid() + ":"
                                    + policy.getMetadata().getGeneration())
                            .toList()
                    + " " + lifted;
            Remembered before = covers.get(object.getMetadata().getUid());
            if (before == null || !before.key().equals(key)) {
                before = new Remembered(key, cover(guard, object.getSpec(), known.managed(), policies, lifted));
                covers.put(object.getMetadata().getUid(), before);
            }
            return before.cover();
        });
    }

    private Cover cover(
            Guard guard, GuardSpec spec, Set<String> managed, List<ChangePolicy> policies, List<String> lifted) {
        Catalog catalog = ports.rounds()
                .catalog(policies.stream().map(ChangePolicy::getSpec).toList());
        Map<String, TypeFacts> resources = managed.stream()
                .collect(
                        Collectors.toMap(address -> address, address -> catalog.facts(Address.type(address), address)));
        Set<String> covered = covered(guard, resources);
        // A bound lift may be for a resource that no guard covers, or that is yet to be imported.
        Set<String> liftable = new HashSet<>(covered);
        Stream.ofNullable(spec.lifts)
                .flatMap(List::stream)
                .filter(lift -> (lift.resource != null && lift.effects != null)
                        || Guard.mayBeInTemplate(lift.address + ".", managed))
                .forEach(lift -> liftable.add(lift.address));
        return new Cover(
                covered.size(),
                lifted.stream()
                        .filter(liftable::contains)
                        .sorted()
                        .limit(MOST_NAMED)
                        .toList(),
                missing(guard, spec, resources, liftable));
    }

    private static Set<String> covered(Guard guard, Map<String, TypeFacts> resources) {
        return resources.entrySet().stream()
                .filter(resource -> guard.covers(resource.getKey(), resource.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** What was found for a guard, and on which ground. */
    private record Remembered(String key, Cover cover) {}

    private List<ChangePolicy> policies(String stack) {
        return ports.settings().stack(stack).stream()
                .flatMap(object -> object.getSpec().policies.stream())
                .flatMap(name -> ports.settings().policy(name).stream())
                .toList();
    }

    /** A lift that covers nothing is a typing error as well. */
    private static List<String> missing(
            Guard guard, GuardSpec spec, Map<String, TypeFacts> resources, Set<String> covered) {
        Set<String> managed = resources.keySet();
        Stream<String> addresses = guard.addresses().stream()
                .filter(pattern -> managed.stream().noneMatch(address -> Guard.fitsAddress(pattern, address)));
        Stream<String> types = guard.types().stream()
                .filter(pattern -> managed.stream().noneMatch(address -> Guard.fits(pattern, Address.type(address))));
        Stream<String> holds = spec.holds == null
                ? Stream.empty()
                : spec.holds.stream()
                        .filter(kind -> covered(EffectivePolicies.guard(kind), resources)
                                .isEmpty())
                        .map(Enum::name);
        Stream<String> lifts = spec.lifts == null
                ? Stream.empty()
                : spec.lifts.stream().map(lift -> lift.address).filter(address -> !covered.contains(address));
        return Stream.of(addresses, types, holds, lifts)
                .flatMap(Function.identity())
                .filter(entry -> !Guard.mayBeInTemplate(entry, managed))
                .distinct()
                .limit(MOST_NAMED)
                .toList();
    }

    private Optional<Known> managed(String stack) {
        Optional<StateVersion> current = stateOf.apply(stack).flatMap(state -> new StateView(state).current());
        if (current.isEmpty()) {
            return Optional.of(new Known("", Set.of()));
        }
        Known known = states.get(stack);
        if (known == null || !known.digest().equals(current.get().digest)) {
            Optional<Set<String>> managed =
                    ports.rounds().managed(ports.stateStore().bytes(current.get()));
            if (managed.isEmpty()) {
                return Optional.empty();
            }
            known = new Known(current.get().digest, managed.get());
            states.put(stack, known);
        }
        return Optional.of(known);
    }
}
