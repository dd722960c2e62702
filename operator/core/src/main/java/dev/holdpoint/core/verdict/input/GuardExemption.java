package dev.holdpoint.core.verdict.input;

import java.time.Instant;
import java.util.Optional;

/**
 * A signed exemption that lifts a deletion guard for one resource.
 *
 * @param since when the ledger recorded the first version of the guard with this exemption
 * @param backup a backup of the resource's data; empty if nobody signed for a recent one
 * @param scope empty if it allows any effect on any resource at its address
 */
public record GuardExemption(
        Instant since, Optional<TestedBackup> backup, Optional<LiftScope> scope, Optional<DataWaiver> waiver) {
    /** Bound to its address alone. */
    public GuardExemption(Instant since, Optional<TestedBackup> backup) {
        this(since, backup, Optional.empty(), Optional.empty());
    }
}
