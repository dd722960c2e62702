package dev.holdpoint.review.derive;

import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.core.ledger.OrderHistory;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.time.Instant;
import java.util.Optional;

/**
 * A lift of a guard, as people signed it.
 *
 * @param address exactly as the state has it
 * @param until plans made from then on are refused again
 * @param since when the ledger got the first version of the guard that says so; each later one does, too
 * @param backup for which the same people signed
 * @param scope empty if it is bound to its address alone
 */
public record Lift(
        String address,
        Instant until,
        Instant since,
        Optional<TestedBackup> backup,
        Optional<LiftScope> scope,
        Optional<DataWaiver> waiver) {
    /** Bound to its address alone. */
    public Lift(String address, Instant until, Instant since, Optional<TestedBackup> backup) {
        this(address, until, since, backup, Optional.empty(), Optional.empty());
    }

    /** After an order that destroyed data, an address may belong to another resource than the backup does. */
    Lift after(Instant order) {
        return new Lift(
                address,
                until,
                since,
                backup.filter(copy -> scope.isPresent() || order.isBefore(since)),
                scope,
                waiver);
    }

    /** Until when a plan may rest on it: what was written since the copy was made is lost by then. */
    Instant end() {
        return backup.map(TestedBackup::end).filter(old -> old.isBefore(until)).orElse(until);
    }

    /** For a plan that was made then: an old copy proves nothing. */
    Lift at(Instant planned) {
        return new Lift(
                address,
                until,
                since,
                backup.filter(copy -> copy.counts(since, planned)),
                scope,
                waiver.map(it -> new DataWaiver(it.reason(), !planned.isBefore(since.plus(DataWaiver.WAIT)))));
    }

    /** A bound lift serves one order. */
    public boolean isUsed(OrderHistory orders) {
        return scope.isPresent() && orders.hasUsedLift(address, since);
    }

    public static LiftScope.Kind kind(LiftEffectName name) {
        return switch (name) {
            case Destroy -> LiftScope.Kind.DESTROY;
            case Forget -> LiftScope.Kind.FORGET;
            case Move -> LiftScope.Kind.MOVE;
            case Import -> LiftScope.Kind.IMPORT;
            case Unprotect -> LiftScope.Kind.UNPROTECT;
            case DeleteData -> LiftScope.Kind.DELETE_DATA;
        };
    }
}
