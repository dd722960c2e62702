package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Decided;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.VoteRecorded;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The contribution of a change's earlier rounds to the current one.
 *
 * @param votes the approvals that are kept, as votes of the current round, newest round first
 * @param unrecorded the ledger entries that earlier rounds lack: votes that came as a round ended, and dismissals
 * @param lost why the approvals of an earlier round are not kept
 */
public record KeptApprovals(List<Vote> votes, List<Fact> unrecorded, Optional<String> lost) {
    public static final KeptApprovals NONE = new KeptApprovals(List.of(), List.of(), Optional.empty());

    /** The people whose rejection of an earlier round is not in the ledger yet. */
    List<String> rejecters() {
        return unrecorded.stream()
                .flatMap(fact -> fact instanceof Decided it && it.decision() == Decision.REJECT
                        ? Stream.of(it.person())
                        : Stream.empty())
                .toList();
    }

    /** With further entries that earlier rounds lack. Each tag is recorded once. */
    KeptApprovals and(List<Fact> late) {
        Set<Sha256> tags = new HashSet<>();
        return new KeptApprovals(
                votes,
                Stream.concat(unrecorded.stream(), late.stream())
                        .filter(fact -> !(fact instanceof VoteRecorded vote) || tags.add(vote.digest()))
                        .toList(),
                lost);
    }
}
