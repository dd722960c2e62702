package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the lifts that allow these harms to one resource. */
public record LiftMatches(CheckInput seen, ClassifiedChange one, List<Harm> harms) {

    /** For the harms of the resource's own action. */
    public LiftMatches(CheckInput seen, ClassifiedChange one) {
        this(seen, one, new Harms(seen, one).own());
    }

    /** The effects that a lift must allow. */
    public Set<LiftScope.Kind> effects() {
        return harms.stream().map(Harm::kind).collect(Collectors.toSet());
    }

    /** A template's resource has the identity of its stack, within which the lift's address names it. */
    public Optional<ResourceIdentity> identity() {
        PlannedAction action = one.member().map(TemplateRole.Member::stack).orElse(one.action());
        // A plan has no values for a resource that only moves.
        return action.before().isEmpty()
                        && action.effect() != Effect.DEPOSED_DELETE
                        && seen.registered() instanceof StateFacts.At(var state, var established)
                ? Optional.ofNullable(state.resources().get(action.stateAddress()))
                : ResourceIdentity.of(action.type(), action.before());
    }

    /** Names a resource whose identity is missing or sensitive: within one version of the state, its address is enough. */
    public String stateVersion() {
        return inSerial(seen.registered() instanceof StateFacts.At(var state, var established) ? state.serial() : 0);
    }

    private String inSerial(long serial) {
        return LiftScope.inSerial(one.action().effect() == Effect.DEPOSED_DELETE, serial);
    }

    private boolean isInEarlierState(String resource) {
        return seen.terms().edition().includes(Edition.SECOND)
                && seen.background()
                        .orders()
                        .serialsWithSame(one.action().stateAddress())
                        .map(this::inSerial)
                        .anyMatch(resource::equals);
    }

    /** The guard's lifts of this address that allow the action. With {@code maintenance}, a lift of the address alone allows nothing,
     * because an ordinary change could have moved another resource there while people were signing. */
    public Stream<GuardExemption> in(Guard guard, String address) {
        return guard.lifted().getOrDefault(address, List.of()).stream()
                .filter(lift ->
                        lift.scope().map(this::allows).orElse(!seen.terms().maintenance()));
    }

    private boolean allows(LiftScope scope) {
        return LiftScopes.allows(scope, harms, seen.terms().edition())
                && (isInEarlierState(scope.resource())
                        || scope.resource().equals(stateVersion())
                        || identity().map(ResourceIdentity::label).equals(Optional.of(scope.resource())));
    }

    /** The lifts of its own address. With {@code maintenance}, a bound lift counts even if its guard does not cover the resource. */
    public Stream<GuardExemption> all() {
        String address = one.action().stateAddress();
        return seen.terms().guards().stream()
                .flatMap(guard ->
                        in(guard, address).filter(lift -> isBound(lift) || guard.covers(address, one.facts())));
    }

    /** The lifts that are bound to this resource and effect; none without {@code maintenance}. */
    public Stream<GuardExemption> bound() {
        return all().filter(this::isBound);
    }

    private boolean isBound(GuardExemption lift) {
        return seen.terms().maintenance() && lift.scope().isPresent();
    }
}
