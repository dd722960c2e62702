package dev.holdpoint.review.derive;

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
 */
public record Lift(String address, Instant until, Instant since, Optional<TestedBackup> backup) {
    /** After an order that took something away: its copy was of that. */
    Lift after(Instant order) {
        return new Lift(address, until, since, backup.filter(copy -> order.isBefore(since)));
    }

    /** Until when a plan may rest on it: what was written since the copy was made is lost by then. */
    Instant end() {
        return backup.map(TestedBackup::end).filter(old -> old.isBefore(until)).orElse(until);
    }

    /** For a plan that was made then: an old copy proves nothing. */
    Lift at(Instant planned) {
        return new Lift(address, until, since, backup.filter(copy -> copy.counts(since, planned)));
    }
}
