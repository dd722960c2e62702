package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    public GuardMatches(CheckInput seen) {
        this.seen = seen;
        this.guards = seen.terms().guards();
    }

    /**
     * One guard that applies to an action.
     *
     * @param address under which it covers the harmed resource
     * @param lifts the harmed resource and its harms
     * @param target how the action reaches that address; empty if it is the action's own
     * @param sure false if the resource only shares an id, which two accounts may both give out
     */
    public record Lien(Guard guard, String address, LiftMatches lifts, Optional<CloudTarget> target, boolean sure) {
        /** The lifts of exactly this address that allow the harms. */
        public Stream<GuardExemption> exemptions() {
            return lifts.in(guard, address);
        }

        /** The oldest of them. */
        public Optional<GuardExemption> lifted() {
            return exemptions().min(Comparator.comparing(GuardExemption::since));
        }
    }

    /** The guards that cover its address, before or after a move, if the action harms it. A lift names the address before. */
    public Stream<Lien> on(ClassifiedChange one) {
        return covering(one)
                .map(guard -> new Lien(
                        guard, one.action().stateAddress(), new LiftMatches(seen, one), Optional.empty(), true))
                .filter(lien -> !lien.lifts().harms().isEmpty());
    }

    /** The guards of a resource that the refresh did not find. */
    public Stream<Lien> onMissing(ClassifiedChange gone) {
        return covering(gone)
                .map(guard -> new Lien(
                        guard,
                        gone.action().stateAddress(),
                        new LiftMatches(seen, gone, Harms.ofMissing()),
                        Optional.empty(),
                        true));
    }

    private Stream<Guard> covering(ClassifiedChange one) {
        return guards.stream()
                .filter(guard -> covers(guard, one, one.action().address())
                        || covers(guard, one, one.action().stateAddress()));
    }

    /** The guards of the same resource at other addresses, and of the resources that it configures. */
    public Stream<Lien> elsewhere(ClassifiedChange one) {
        Harms harms = new Harms(seen, one);
        return guards.isEmpty()
                ? Stream.empty()
                : Stream.concat(
                        harms.toDuplicates().stream().flatMap(it -> duplicates(one, it)),
                        Stream.concat(harms.toConfigured().stream(), harms.byForgetting().stream())
                                .flatMap(this::configured));
    }

    /** All guards of the resource, at any of its addresses, and of the resource that it configures before or afterwards. Its own come first. */
    public Stream<Lien> reaching(ClassifiedChange one) {
        Stream<Lien> own = covering(one)
                .map(guard -> new Lien(
                        guard,
                        one.action().stateAddress(),
                        new LiftMatches(seen, one, List.of()),
                        Optional.empty(),
                        true));
        CloudTarget same = new CloudTarget.Same(CloudResource.of(seen.terms().catalog(), one));
        Stream<Lien> configured = one.facts().link().stream()
                .flatMap(link -> Stream.of(one.action().before(), one.action().after())
                        .filter(values -> !values.at(link).getFirst().isEmpty())
                        .map(values -> CloudTarget.linked(seen, one, link, values)))
                .flatMap(target -> configured(new Harms.Aimed(target, List.of())));
        return Stream.of(own, duplicates(one, new Harms.Aimed(same, List.of())), configured)
                .flatMap(liens -> liens.sorted(STRICTEST));
    }

    private Stream<Lien> duplicates(ClassifiedChange one, Harms.Aimed aimed) {
        ExistingResources existing = ExistingResources.of(seen);
        return existing.index()
                .find(aimed.target())
                .filter(other -> !other.address().equals(one.action().address())
                        && !other.address().equals(one.action().stateAddress()))
                .flatMap(other -> guards.stream()
                        .filter(guard -> covers(
                                guard,
                                other.type().equals(one.action().type()) ? one : existing.at(other.address()),
                                other.address()))
                        .map(guard -> new Lien(
                                guard,
                                other.address(),
                                new LiftMatches(seen, one, aimed.harms()),
                                Optional.of(aimed.target()),
                                aimed.target().match(other) == CloudTarget.Match.YES)));
    }

    /** The lift that destroys a resource covers its settings too. */
    private Stream<Lien> configured(Harms.Aimed aimed) {
        return ExistingResources.of(seen)
                .named(aimed.target())
                .filter(other -> !other.lost() || other.action().effect() == Effect.FORGET)
                .flatMap(other -> covering(other)
                        .map(guard -> new Lien(
                                guard,
                                other.action().stateAddress(),
                                new LiftMatches(seen, other, aimed.harms()),
                                Optional.of(aimed.target()),
                                true)));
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
}
