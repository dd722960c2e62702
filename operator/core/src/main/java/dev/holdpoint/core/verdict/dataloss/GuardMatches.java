package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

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

    /** The guards that cover its address, before or after a move. A lift names the address before. */
    public Stream<Lien> on(ClassifiedChange one) {
        PlannedAction action = one.action();
        return guards.stream()
                .filter(guard -> covers(guard, one, action.address()) || covers(guard, one, action.stateAddress()))
                .map(guard -> lien(guard, one, action.stateAddress(), true));
    }

    /** The guards that cover the same resource at another address. */
    public Stream<Lien> elsewhere(ClassifiedChange one) {
        PlannedAction action = one.action();
        Optional<ResourceIdentity> resource = ResourceIdentity.of(action.type(), action.before());
        return resource.stream()
                .flatMap(it -> it.keys().flatMap(key -> named.getOrDefault(key, Map.of()).entrySet().stream()))
                .filter(other -> !other.getKey().equals(action.address())
                        && !action.previousAddress().equals(Optional.of(other.getKey()))
                        && other.getValue().is(resource.get()))
                .flatMap(other -> guards.stream()
                        .filter(guard -> covers(guard, one, other.getKey()))
                        .map(guard -> lien(
                                guard, one, other.getKey(), other.getValue().isSure(resource.get()))));
    }

    /** Whether the resource has the same type, catalog entry and guards at its new address, and neither address has a lift. */
    public boolean staysGuarded(ClassifiedChange one) {
        PlannedAction action = one.action();
        String from = action.stateAddress();
        String to = action.address();
        return Address.type(from).equals(action.type())
                && seen.terms()
                        .catalog()
                        .facts(action, from)
                        .equals(seen.terms().catalog().facts(action, to))
                && Stream.of(from, to).noneMatch(seen.background().liftedAddresses()::contains)
                && guards.stream().allMatch(guard -> !covers(guard, one, from) || covers(guard, one, to))
                && guards.stream()
                        .allMatch(guard -> coveredInside(guard, one, to).containsAll(coveredInside(guard, one, from)));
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

    private boolean covers(Guard guard, ClassifiedChange one, String address) {
        if (one.member().isPresent()) {
            return guard.covers(address, one.facts())
                    || (one.member().get().isNested() && guard.mayCoverBelow(address));
        }
        return guard.covers(address, seen.terms().catalog().facts(one.action(), address))
                || !coveredInside(guard, one, address).isEmpty()
                || (one.stack().filter(TemplateRole.Stack::hasUnlisted).isPresent() && guard.mayCoverBelow(address))
                || (one.stack().isPresent()
                        && guard.addresses().stream()
                                .anyMatch(entry -> Guard.mayBeInTemplate(entry, List.of(address))));
    }

    /** The resources of a deployed template that the guard covers if their stack has this address. Harm to the stack reaches them. */
    private static List<String> coveredInside(Guard guard, ClassifiedChange one, String address) {
        int prefix = one.action().stateAddress().length();
        return one.stack().stream()
                .flatMap(stack -> stack.deployed().entrySet().stream())
                .filter(it -> guard.covers(address + it.getKey().substring(prefix), it.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Lien lien(Guard guard, ClassifiedChange one, String address, boolean sure) {
        return new Lien(
                guard,
                address,
                new LiftMatches(seen, one).in(guard, address).min(Comparator.comparing(GuardExemption::since)),
                sure);
    }
}
