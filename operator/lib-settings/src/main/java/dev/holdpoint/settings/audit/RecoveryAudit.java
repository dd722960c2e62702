package dev.holdpoint.settings.audit;

import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.core.apply.RecoveryChoice;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.settings.StackDocuments;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Checks the recovery points of an approval against the signed settings. Their existence rests on the attestor's signature. */
final class RecoveryAudit {
    private RecoveryAudit() {}

    /** @param before the entries before the approval */
    static Optional<String> problem(List<Proven> before, PlanApproved approved, Instant time) {
        if (approved.recovery().isEmpty()) {
            return Optional.empty();
        }
        Optional<RecoveryPointsSpec> spec =
                StackDocuments.recorded(before, approved.place().stack()).flatMap(StackDocuments::recoveryPoints);
        if (spec.isEmpty()) {
            return Optional.of("it names recovery points, but the stack's settings have no recoveryPoints");
        }
        // The entry is written a moment after the check, and its time never lies before an earlier entry's.
        Duration limit = Duration.ofHours(spec.get().maxAgeHours).plus(RecoveryChoice.SKEW);
        return approved.recovery().stream()
                .filter(it -> !RecoveryChoice.isRecent(it.taken(), limit, time))
                .findFirst()
                .map(it -> "the recovery point of " + it.address() + ", from " + it.taken()
                        + ", is older than the stack's maxAgeHours");
    }
}
