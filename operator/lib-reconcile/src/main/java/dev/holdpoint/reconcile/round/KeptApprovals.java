package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.ledger.Fact;
import java.util.List;
import java.util.Optional;

/**
 * The contribution of a change's earlier rounds to the current one.
 *
 * @param votes the approvals that are kept, as votes of the current round, newest round first
 * @param unrecorded the ledger entries that earlier rounds lack: votes that came as a round ended, and dismissals
 * @param lost why the approvals of an earlier round are not kept
 */
public record KeptApprovals(List<Vote> votes, List<Fact> unrecorded, Optional<String> lost) {
    public static final KeptApprovals NONE = new KeptApprovals(List.of(), List.of(), Optional.empty());
}
