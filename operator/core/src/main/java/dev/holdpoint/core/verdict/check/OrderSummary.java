package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.dataloss.Harm;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.util.List;
import java.util.stream.Stream;

/** Sums up a plan for the ledger entry of its order. */
public final class OrderSummary {
    private OrderSummary() {}

    public static OrderEffects of(CheckInput seen, Verdict verdict) {
        List<PlannedAction> actions = seen.plan().effective();
        return OrderEffects.NONE
                .withAddresses(
                        OrderEffects.Kind.CREATE,
                        actions.stream()
                                .filter(it -> it.effect() == Effect.CREATE || it.importing() || it.moves())
                                .map(PlannedAction::address))
                .withAddresses(
                        OrderEffects.Kind.UPDATE,
                        actions.stream()
                                .filter(it -> it.effect() == Effect.UPDATE
                                        || it.effect().isReplace())
                                .map(PlannedAction::address))
                .withAddresses(
                        OrderEffects.Kind.DELETE,
                        actions.stream()
                                .filter(it ->
                                        it.effect() == Effect.DELETE || it.effect() == Effect.FORGET || it.moves())
                                .map(PlannedAction::stateAddress))
                .withAddresses(OrderEffects.Kind.DROP, RealityLost.dropped(seen).stream())
                .withAddresses(
                        OrderEffects.Kind.NO_BACKUP,
                        verdict.findings().stream()
                                .filter(it -> (it.rule().equals(StatefulDestroy.RULE.name())
                                                || it.rule().equals(Guarded.RULE.name()))
                                        && it.saw().startsWith(DataWaiver.NO_BACKUP))
                                .map(Finding::address))
                .withAddresses(OrderEffects.Kind.HAND_FIX, new HandFixes(seen).toRecord())
                .with(
                        OrderEffects.Kind.UNDOES,
                        EmergencyUndone.undone(seen).stream().flatMap(it -> it.change().stream()))
                .with(OrderEffects.Kind.IMPORT, imported(seen))
                .with(OrderEffects.Kind.LIFT, liftsUsed(seen).map(OrderEffects::liftKey))
                .with(
                        OrderEffects.Kind.PARTIAL,
                        seen.background().scope().isPartial()
                                ? Stream.of(seen.onlyRefreshes() ? OrderEffects.REFRESH_ONLY : OrderEffects.TARGET)
                                : Stream.empty());
    }

    /** Resources that are older than the stack's first summary have an unknown origin, and count as imported. */
    private static Stream<String> imported(CheckInput seen) {
        return Stream.concat(
                seen.background().orders().imported().isEmpty()
                        ? seen.known().stream().map(Address::type)
                        : Stream.empty(),
                seen.plan().actions().stream()
                        .filter(it -> it.importing()
                                || (it.moves()
                                        && !Address.type(it.stateAddress()).equals(it.type())))
                        .map(PlannedAction::type));
    }

    private static Stream<String> liftsUsed(CheckInput seen) {
        if (seen.terms().guards().stream().allMatch(guard -> guard.lifted().isEmpty())) {
            return Stream.empty();
        }
        return Stream.concat(
                Guarded.all(seen).stream()
                        .flatMap(it -> it.liens().stream())
                        .filter(lien -> lien.lifted().isPresent())
                        .map(GuardMatches.Lien::address),
                seen.lost().stream()
                        .filter(one ->
                                new LiftMatches(seen, one).bound().findAny().isPresent())
                        .map(one -> one.action().stateAddress()));
    }

    /** The addresses of the guarded resources that remain, and lose some of their data. */
    public static Stream<String> emptied(CheckInput seen) {
        return Guarded.all(seen).stream()
                .flatMap(it -> it.liens().stream())
                .filter(lien -> lien.lifts().harms().stream().anyMatch(it -> it.backup() == Harm.Backup.REQUIRED))
                .map(GuardMatches.Lien::address);
    }
}
