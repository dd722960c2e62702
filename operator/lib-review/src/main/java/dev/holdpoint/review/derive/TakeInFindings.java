package dev.holdpoint.review.derive;

import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.RestoreEffects;
import dev.holdpoint.core.plan.RestoreEffects.Difference;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.LiftRequests;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Judges a take-in. The outside changes have already happened and applies may be held, so a signed lift is enough to forget or
 * move a guarded resource, where another restore is refused.
 *
 * @param before the state that is given up: the cluster's, or for a discard the outside state
 * @param policy with the lifts that count
 * @param shown redacts an address
 * @param change as namespace/name
 */
record TakeInFindings(
        StateSource source,
        Optional<RegisteredState> before,
        EffectivePolicy policy,
        UnaryOperator<String> shown,
        String change) {
    private static final Rule RULE = RestoreFindings.RULE;

    Verdict judge(List<Difference> differences) {
        RestoreSource takeIn = source.restore;
        List<Finding> findings = new ArrayList<>();
        differences.forEach(one -> (takeIn.discards() ? discarded(one) : takenIn(one)).ifPresent(findings::add));
        if (!takeIn.object.equals(RestoreSource.ABSENT)
                && (!takeIn.object.equals(source.digest) || (takeIn.discards() && before.isEmpty()))) {
            findings.add(RULE.ask(Tier.CRITICAL)
                    .saw("the backend's object will be overwritten, and this review does not show its content.")
                    .approvers(
                            "Find out who wrote the backend's object and what they changed, and keep a copy of it."));
        }
        before.filter(cluster -> !takeIn.discards() && takeIn.outsideSerial <= cluster.serial())
                .ifPresent(cluster -> findings.add(RULE.ask(Tier.CRITICAL)
                        .saw("the outside state has serial " + takeIn.outsideSerial + " and the cluster's has "
                                + cluster.serial() + ", so the outside state is older or the two have forked.")
                        .approvers("Check that the outside state has what Holdpoint's latest applies created.")));
        if (takeIn.skipsPlan()) {
            findings.add(RULE.ask(Tier.CRITICAL)
                    .saw(
                            "the requester skipped the plan, so it is unknown whether the base branch can plan this state, and what it would change.")
                    .approvers("Check that a pull request has the configuration for this state."));
        }
        findings.add(summary(differences.stream().filter(Difference::forgets).count()));
        return RestoreFindings.verdict(findings);
    }

    private Finding summary(long forgotten) {
        String count = forgotten + (forgotten == 1 ? " resource." : " resources.");
        String check =
                "Check that each forgotten resource no longer exists, or that somebody will import or delete it.";
        return source.restore.discards()
                ? RULE.ask(Tier.HIGH)
                        .saw(
                                before.isPresent()
                                        ? "discards the outside state and forgets " + count
                                        : "keeps the cluster's state, and replaces the backend's object with it.")
                        .approvers(
                                "Check what was changed outside Holdpoint. Resources that were created there keep running, and nothing manages them.")
                : RULE.ask(Tier.HIGH)
                        .saw("takes in a state that was written outside Holdpoint, and forgets " + count)
                        .approvers(
                                "Check with the requester that each difference comes from the outside apply. A higher serial does not prove that it started from the cluster's state.",
                                check);
    }

    private Optional<Finding> discarded(Difference one) {
        return Optional.of(one)
                .filter(Difference::forgets)
                .flatMap(it -> RestoreFindings.guards(it, policy)
                        .findFirst()
                        .map(TakeInFindings::covers)
                        .or(() -> RestoreFindings.weight(it, policy)))
                .map(why -> critical(one, "only the outside state has it, and " + why + "."));
    }

    private Optional<Finding> takenIn(Difference one) {
        List<Guard> unlifted = unlifted(one);
        if (!unlifted.isEmpty()) {
            return Optional.of(RULE.refuse(Tier.CRITICAL)
                    .at(shown.apply(one.address()))
                    .saw("the take-in would " + effect(one) + "; " + covers(unlifted.getFirst()) + ".")
                    .requester(
                            "If the resource still exists, "
                                    + (one.forgets()
                                            ? "import it into the outside state"
                                            : "move it back in the outside state")
                                    + ", and run `holdpoint state restore` again.",
                            "If this is intended, a settings signer "
                                    + (policy.maintenance()
                                            ? "runs `holdpoint guard lift --for " + change + "`"
                                            : "lifts the guard for this address")
                                    + "; it needs no backup. Then run `holdpoint state restore` again."));
        }
        if (!guards(one).isEmpty()) {
            return Optional.of(critical(
                    one,
                    "the take-in would " + effect(one) + "; the guard '"
                            + guards(one).getFirst().name() + "' is lifted for it."));
        }
        return RestoreFindings.weight(one, policy)
                .filter(any -> one.forgets())
                .map(why -> critical(one, "the take-in would forget it, and " + why + "."));
    }

    private Finding critical(Difference one, String saw) {
        return RULE.ask(Tier.CRITICAL)
                .at(shown.apply(one.address()))
                .saw(saw)
                .approvers(
                        one.forgets()
                                ? "Check that nothing uses it, or import it again before the next apply."
                                : "Check that a guard covers its new address.");
    }

    private static String effect(Difference one) {
        return one.forgets() ? "forget it" : "move it to another address";
    }

    private static String covers(Guard guard) {
        return "the guard '" + guard.name() + "' covers it";
    }

    /** The differences that rest on lifts. */
    List<Difference> lifted(List<Difference> differences) {
        return differences.stream()
                .filter(one -> !guards(one).isEmpty() && unlifted(one).isEmpty())
                .toList();
    }

    /** The lifts that {@code holdpoint guard lift --for} signs. They name the current serial, because an ID may be sensitive. */
    List<LiftRequests.Request> missingLifts(List<Difference> differences) {
        return differences.stream()
                .filter(one -> policy.maintenance() && !unlifted(one).isEmpty())
                .map(one -> new LiftRequests.Request(
                                one.instance(),
                                guards(one).stream().map(Guard::name).toList(),
                                new LiftScope(Set.of(kind(one)), inSerial(one)),
                                false,
                                false,
                                false)
                        .at(shown.apply(one.instance())))
                .toList();
    }

    /** A discard leaves the cluster's state as it is, so no guard applies. */
    private List<Guard> guards(Difference one) {
        return !source.restore.discards() && (one.forgets() || one.kind() == RestoreEffects.Kind.MOVED)
                ? RestoreFindings.guards(one, policy).toList()
                : List.of();
    }

    private List<Guard> unlifted(Difference one) {
        return guards(one).stream()
                .filter(guard -> guard.lifted().getOrDefault(one.instance(), List.of()).stream()
                        .noneMatch(lift ->
                                lift.scope().map(scope -> allows(scope, one)).orElse(!policy.maintenance())))
                .toList();
    }

    private boolean allows(LiftScope scope, Difference one) {
        return scope.effects().contains(kind(one))
                && (scope.resource().equals(inSerial(one))
                        || before.orElseThrow()
                                .held()
                                .get(one.address())
                                .resource()
                                .map(ResourceIdentity::label)
                                .equals(Optional.of(scope.resource())));
    }

    private static LiftScope.Kind kind(Difference one) {
        return one.forgets() ? LiftScope.Kind.FORGET : LiftScope.Kind.MOVE;
    }

    private String inSerial(Difference one) {
        return LiftScope.inSerial(
                !one.address().equals(one.instance()), before.orElseThrow().serial());
    }

    /** The summary for the ledger: the blocks that the outside state adds, changes and removes, and the lifts that are used up. */
    OrderEffects effects(List<Difference> differences, Set<String> changedOutputs) {
        if (source.restore.discards()) {
            return OrderEffects.NONE;
        }
        return OrderEffects.NONE
                .withAddresses(
                        OrderEffects.Kind.DELETE,
                        differences.stream()
                                .filter(one -> one.forgets() || one.movedTo().isPresent())
                                .map(Difference::instance))
                .withAddresses(
                        OrderEffects.Kind.CREATE,
                        differences.stream()
                                .flatMap(one -> one.kind() == RestoreEffects.Kind.REVIVED
                                                || one.kind() == RestoreEffects.Kind.SWAPPED
                                        ? Stream.of(one.instance())
                                        : one.movedTo().stream()))
                .with(OrderEffects.Kind.STATE, Stream.of(OrderEffects.TAKE_IN))
                .withAddresses(
                        OrderEffects.Kind.CHANGED_OUTSIDE,
                        Stream.concat(
                                differences.stream()
                                        .filter(one -> one.kind() == RestoreEffects.Kind.REVERTED)
                                        .map(Difference::instance),
                                changedOutputs.stream().map(name -> "output." + name)))
                .with(
                        OrderEffects.Kind.LIFT,
                        lifted(differences).stream().map(one -> OrderEffects.liftKey(one.instance())));
    }
}
