package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.core.verdict.input.ResourceName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses plans whose refresh misses many resources, which usually means a wrong account or region. */
final class RealityLost implements Check {
    static final Rule RULE = new Rule(
            "reality-lost",
            Rule.Group.ATTENTION,
            "the refresh finds more resources missing than a plan may destroy (by default more than 5, or at least"
                    + " 2 and more than 20%); or a resource that stores data, keys or secrets is missing and the plan"
                    + " creates it again",
            "refuse. With `maintenance`: ask, critical, for a refresh-only plan that drops them from the state, for the plan that then creates"
                    + " them again, and for creating a missing queue or log group again",
            "A wrong account, region or credential looks exactly like this, and the plan would create everything"
                    + " again there.");

    static final String REFRESH_FIRST =
            "To accept the loss, first run `holdpoint propose --refresh-only` with `--stack`, and plan again once that is applied.";

    private static final int LEAST_FOR_SHARE = 2;

    /** Files beside the engine are gone whenever it runs in a new folder, as it should. */
    static final String OF_ONE_MACHINE = "local_";

    /** Somebody tidies them up by hand every day, and what writes into them needs them. */
    private static final String LOGS = "aws_cloudwatch_log_group";

    @Override
    public Rule rule() {
        return RULE;
    }

    /** Whether the refresh looked for it and did not find it. */
    static boolean isGone(PlannedAction drifted) {
        return drifted.managed()
                && drifted.effect() == Effect.DELETE
                && !drifted.type().startsWith(OF_ONE_MACHINE);
    }

    private static List<String> gone(CheckInput seen) {
        return seen.plan().drift().stream()
                .filter(RealityLost::isGone)
                .map(PlannedAction::address)
                .toList();
    }

    private static boolean areMany(CheckInput seen, int gone) {
        EffectivePolicy.MassDestroy limit = seen.terms().massDestroy();
        return gone > limit.count()
                || (gone >= LEAST_FOR_SHARE
                        && gone * 100L
                                > (long) limit.percent() * (seen.plan().prior().size() + gone));
    }

    /** The missing resources that a partial plan drops from the state, if they are many or stateful. */
    static List<String> dropped(CheckInput seen) {
        boolean many = areMany(seen, gone(seen).size());
        return seen.plan().drift().stream()
                .filter(action -> seen.background().scope().isPartial() && isGone(action))
                .filter(action -> many
                        || seen.terms()
                                .catalog()
                                .facts(action, action.address())
                                .holds()
                                .stateful())
                .map(PlannedAction::address)
                .toList();
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        if (seen.onlyRefreshes()) {
            Set<String> accepted = accepted(seen);
            GuardMatches guards = new GuardMatches(seen);
            return seen.plan().drift().stream()
                    .filter(it -> accepted.contains(it.address()))
                    .map(it ->
                            drop(new ClassifiedChange(it, seen.terms().catalog().facts(it, it.address())), guards))
                    .toList();
        }
        return Stream.concat(missing(seen).stream(), recreated(seen)).toList();
    }

    /** The missing resources of a refresh-only plan that this rule reports, with all that other rules would say of them. */
    static Set<String> accepted(CheckInput seen) {
        return seen.onlyRefreshes() ? new HashSet<>(dropped(seen)) : Set.of();
    }

    private static Finding drop(ClassifiedChange gone, GuardMatches guards) {
        return RULE.ask(Tier.CRITICAL)
                .at(gone.action())
                .saw("the refresh did not find it, and the apply drops it from the state."
                        + (gone.facts().holds().stateful()
                                ? " It stores " + gone.facts().holds().word() + "."
                                : "")
                        + guards.onMissing(gone)
                                .min(GuardMatches.STRICTEST)
                                .map(it -> " The guard '" + it.guard().name() + "' covers it.")
                                .orElse(""))
                .because("A wrong account, region or credential looks exactly like this.")
                .approvers(
                        "Look for it in the cloud's console. If it exists, reject this change.",
                        "If it is gone, find out who deleted it and how to restore it before you approve.");
    }

    /** A stateful resource counts under any address of its type, because a renamed block would otherwise hide it. */
    private static Stream<Finding> recreated(CheckInput seen) {
        return seen.classified().stream()
                .filter(one -> one.action().effect() == Effect.CREATE)
                .flatMap(
                        one -> seen.background().orders().unfinished().stream()
                                .filter(earlier -> earlier.effects()
                                                .has(
                                                        OrderEffects.Kind.DROP,
                                                        one.action().address())
                                        || (one.facts().holds().stateful()
                                                && earlier.effects().of(OrderEffects.Kind.DROP).stream()
                                                        .map(Address::type)
                                                        .anyMatch(one.action().type()::equals)))
                                .limit(1)
                                .map(
                                        earlier -> RULE.ask(Tier.CRITICAL)
                                                .at(one.action())
                                                .saw(
                                                        "the change " + earlier.change()
                                                                + " dropped such a resource from the state as missing, and this plan creates a new, empty one.")
                                                .approvers(
                                                        "Check that the old one is really gone, and that it should not be restored and imported instead.")));
    }

    private static List<Finding> missing(CheckInput seen) {
        List<String> gone = gone(seen);
        int all = seen.plan().prior().size() + gone.size();
        if (!areMany(seen, gone.size())) {
            return gone.isEmpty() || seen.disposable().isPresent() ? List.of() : madeAnew(seen);
        }
        return List.of(RULE.refuse(Tier.CRITICAL)
                .saw("the refresh did not find " + gone.size() + " of " + all + " resources: "
                        + FindingPhrases.list(gone) + ".")
                .requester(
                        "Look for one of them with the cloud's console or CLI, in the account where it was created.",
                        "If it is there, the plan ran with another account, region or endpoint: have that put right, and plan"
                                + " again.",
                        "If they are really gone, that is an incident: tell the platform team before anything is recreated."
                                + (seen.terms().maintenance() ? " " + REFRESH_FIRST : "")));
    }

    /** One database is no mass, and an empty one in its place is all the more like the real one. */
    private static List<Finding> madeAnew(CheckInput seen) {
        Map<String, ClassifiedChange> places = new HashMap<>();
        Map<Value, ClassifiedChange> names = new HashMap<>();
        for (ClassifiedChange one : seen.classified()) {
            if (one.action().effect() == Effect.CREATE) {
                places.put(one.action().address(), one);
                ResourceName.of(one, one.action().after()).ifPresent(name -> names.putIfAbsent(name, one));
            }
        }
        List<Finding> found = new ArrayList<>();
        for (PlannedAction drifted : seen.plan().drift()) {
            ClassifiedChange gone =
                    new ClassifiedChange(drifted, seen.terms().catalog().facts(drifted, drifted.address()));
            if (isGone(drifted)
                    && gone.facts().holds().stateful()
                    && !gone.facts().newVersion()) {
                Optional.ofNullable(places.get(drifted.address()))
                        .or(() -> ResourceName.of(gone, drifted.before()).map(names::get))
                        .ifPresent(made -> found.add(empty(seen, gone, made)));
            }
        }
        return found;
    }

    private static Finding empty(CheckInput seen, ClassifiedChange gone, ClassifiedChange made) {
        boolean logs = gone.action().type().equals(LOGS);
        if (logs
                || (seen.terms().maintenance()
                        && DataWaiver.isTransient(gone.action().type()))) {
            return RULE.ask(Tier.CRITICAL)
                    .at(made.action())
                    .saw("the refresh did not find " + gone.action().address() + ", which stored "
                            + (logs ? "logs" : "messages") + ", and the plan would recreate it empty.")
                    .approvers("Find out who deleted it, and whether it exists in another account or region.");
        }
        return RULE.refuse(Tier.CRITICAL)
                .at(made.action())
                .saw("the refresh did not find " + gone.action().address() + ", which stores "
                        + gone.facts().holds().word() + ", and the plan would recreate it empty.")
                .requester(
                        "Look for it with the cloud's console or CLI, in the account and region where it was created.",
                        "If it is there, the plan ran with another account, region or alias: have that fixed, and plan again.",
                        "If it is really gone, that is an incident: tell the platform team, who can restore it and import it.",
                        seen.terms().maintenance()
                                ? REFRESH_FIRST
                                : "To start over without its data, first remove its block, so that approvers accept the loss. Add it again in a later change.");
    }
}
