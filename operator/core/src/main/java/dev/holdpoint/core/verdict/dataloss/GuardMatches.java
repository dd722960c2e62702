package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the deletion guard that covers a resource in a plan. Guards follow the real resource: importing it under a
 * second address creates no second resource, and destroying that address destroys the guarded one.
 */
public final class GuardMatches {
    /** Not lifted first; then in an order that every deriver finds. */
    public static final Comparator<Lien> STRICTEST = Comparator.comparing(
                    (Lien lien) -> lien.lifted().isPresent())
            .thenComparing(lien -> !lien.sure())
            .thenComparing(Lien::address)
            .thenComparing(lien -> lien.guard().name());

    private final CheckInput seen;
    private final List<Guard> guards;

    /** Addresses of the registered state by what their things are called. */
    private final Map<String, Map<String, ResourceIdentity>> named = new HashMap<>();

    /** Of the guards in force, with the registered state to know things by. */
    public GuardMatches(CheckInput seen) {
        this.seen = seen;
        this.guards = seen.terms().guards();
        if (!guards.isEmpty() && seen.registered() instanceof StateFacts.At(var state, var established)) {
            state.resources()
                    .forEach((address, resource) -> resource.keys()
                            .forEach(key -> named.computeIfAbsent(key, k -> new TreeMap<>())
                                    .put(address, resource)));
        }
    }

    /**
     * One guard's hold on one thing.
     *
     * @param address under which it covers the thing
     * @param lifted how people lifted it for exactly this address; empty when they did not
     * @param sure whether it is this very thing, and not one that shares its id elsewhere
     */
    public record Lien(Guard guard, String address, Optional<GuardExemption> lifted, boolean sure) {}

    /** The guard that covers the place where it stands, or where it would. */
    public Optional<Lien> on(PlannedAction action) {
        // Where it stands today: of a thing that moves, the address before.
        String stands = action.previousAddress().orElse(action.address());
        return guards.stream()
                .filter(guard -> covers(guard, action, action.address()) || covers(guard, action, stands))
                .map(guard -> lien(guard, stands, true))
                .min(STRICTEST);
    }

    /** The guard that covers the same thing at another address. */
    public Optional<Lien> elsewhere(PlannedAction action) {
        Optional<ResourceIdentity> resource = ResourceIdentity.of(action.type(), action.before());
        return resource.stream()
                .flatMap(one -> one.keys().flatMap(key -> named.getOrDefault(key, Map.of()).entrySet().stream()))
                .filter(other -> !other.getKey().equals(action.address())
                        && !action.previousAddress().equals(Optional.of(other.getKey()))
                        && other.getValue().is(resource.get()))
                .flatMap(other -> guards.stream()
                        .filter(guard -> covers(guard, action, other.getKey()))
                        .map(guard ->
                                lien(guard, other.getKey(), other.getValue().isSure(resource.get()))))
                .min(STRICTEST);
    }

    /** Guards that nobody lifted for anything, and that cover something that stands. */
    public List<String> standing() {
        TreeSet<String> addresses = new TreeSet<>(seen.known());
        seen.classified().forEach(one -> addresses.add(one.action().address()));
        return guards.stream()
                .filter(guard -> guard.lifted().isEmpty()
                        && addresses.stream()
                                .anyMatch(address -> guard.covers(
                                        address, seen.terms().catalog().facts(Address.type(address), address))))
                .map(Guard::name)
                .toList();
    }

    private boolean covers(Guard guard, PlannedAction action, String address) {
        return guard.covers(address, seen.terms().catalog().facts(action, address));
    }

    private static Lien lien(Guard guard, String address, boolean sure) {
        return new Lien(guard, address, Optional.ofNullable(guard.lifted().get(address)), sure);
    }
}
