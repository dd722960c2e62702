package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import java.util.List;

/**
 * Proof that one plan may be applied. It exists only as the result of a ballot that was just counted. It is never
 * loaded from storage; code that needs it later counts again.
 */
public final class Approval {

    private final Ballot.Granted ballot;

    private Approval(Ballot.Granted ballot) {
        this.ballot = ballot;
    }

    /** The one way to an approval. */
    public static Approval of(Ballot.Granted ballot) {
        return new Approval(ballot);
    }

    /** The digest of the bytes that may be applied, and no others. */
    public Sha256 plan() {
        return ballot.template().pins().plan();
    }

    /** Everything that was approved: change, round, plan, inputs, settings, state. */
    public ApprovalStatement template() {
        return ballot.template();
    }

    public Quorum quorum() {
        return ballot.quorum();
    }

    /** The votes that it rests on, one of each person. */
    public List<Vote> votes() {
        return ballot.votes();
    }

    /** Their names. */
    public List<String> approvers() {
        return ballot.votes().stream().map(Vote::person).toList();
    }
}
