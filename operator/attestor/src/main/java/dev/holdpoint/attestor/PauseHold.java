package dev.holdpoint.attestor;

import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.RequeueIntervals;
import java.time.Clock;
import java.util.Optional;

/** Holds approved plans while a person has paused their stack's applies. The ledger entry that resumes them wakes the changes. */
record PauseHold(Clock clock) implements ApplyHold {
    @Override
    public Optional<Outcome> check(Rendered seen) {
        return seen.context()
                .pause()
                .map(pause -> Outcome.awaits(pause, clock.instant().plus(RequeueIntervals.IDLE)));
    }
}
