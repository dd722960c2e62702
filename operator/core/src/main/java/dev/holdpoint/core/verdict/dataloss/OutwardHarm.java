package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The harms of one action to a resource that another stack may guard.
 *
 * @param cause the action's address, without instance keys
 * @param scope that a lift needs, with the attributes as they may be published
 */
public record OutwardHarm(String cause, CloudTarget target, List<Harm> harms, LiftScope scope) {

    /** The {@code resource} of a lift that lets the plans of this other stack harm the guarded address. */
    public static String reachedFrom(String stack) {
        return "reached from the stack " + stack;
    }

    public static List<OutwardHarm> of(CheckInput seen, String stack, Predicate<String> mayShow) {
        return seen.classified().stream()
                .flatMap(one -> {
                    Harms harms = new Harms(seen, one);
                    return Stream.of(
                                    harms.toDuplicates().stream(),
                                    harms.byAdoption().stream(),
                                    harms.toConfigured().stream())
                            .flatMap(it -> it)
                            .map(it -> new OutwardHarm(
                                    Address.configured(one.action().address()),
                                    it.target(),
                                    it.harms(),
                                    LiftScopes.of(
                                            it.harms(),
                                            reachedFrom(stack),
                                            detail -> !detail.contains("'") && mayShow.test(detail))));
                })
                .toList();
    }

    /** Whether a lift of such effects on this resource needs a backup, or the statement that none is needed. */
    public static boolean needsBackup(Set<LiftScope.Kind> effects, TypeFacts facts) {
        return facts.mayStoreData()
                && (effects.contains(LiftScope.Kind.DESTROY) || effects.contains(LiftScope.Kind.DELETE_DATA));
    }

    /** @param owner the settings of the guarding stack */
    public boolean isAllowedBy(GuardExemption lift, CloudResource guarded, EffectivePolicy owner) {
        return lift.scope()
                        .filter(it ->
                                it.resource().equals(scope.resource()) && LiftScopes.allows(it, harms, Edition.SECOND))
                        .isPresent()
                && (!needsBackup(scope.effects(), owner.catalog().facts(guarded.type(), guarded.address()))
                        || lift.backup()
                                .filter(it -> !TestedBackup.isAutomatic(it.copy())
                                        && guarded.names().stream()
                                                .noneMatch(name -> TestedBackup.isIn(it.copy(), name)))
                                .isPresent()
                        || lift.waiver()
                                .filter(it ->
                                        owner.maintenance() && (it.waited() || DataWaiver.isTransient(guarded.type())))
                                .isPresent());
    }
}
