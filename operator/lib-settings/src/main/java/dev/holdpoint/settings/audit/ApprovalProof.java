package dev.holdpoint.settings.audit;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.KeptRound;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.VoteRecorded;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How one person's approval of an approved plan is proven.
 *
 * @param entry the number of the ledger entry that approved the plan
 * @param proof {@link #SIGNED} or {@link #WITNESSED}
 * @param keptFrom the earlier round that the person approved; null if it was this one
 */
public record ApprovalProof(long entry, String change, int round, String person, String proof, Integer keptFrom) {
    /** The person signed a tag, which anybody can verify against the roster. */
    public static final String SIGNED = "signed";

    /** The person approved on the forge, and the attestor signed that it saw this. */
    public static final String WITNESSED = "witnessed";

    /** All approvals that approved plans rest on, in the order of the ledger. */
    public static List<ApprovalProof> of(History history) {
        record Signer(String changeUid, int round, Sha256 plan, String person) {}
        Set<Signer> signers = new HashSet<>();
        List<ApprovalProof> proofs = new ArrayList<>();
        for (Proven proven : history.proven()) {
            if (proven.fact() instanceof VoteRecorded vote && vote.decision() == Decision.APPROVE) {
                ApprovalStatement template = vote.poll().template();
                signers.add(new Signer(
                        template.subject().uid(),
                        template.round(),
                        template.pins().plan(),
                        vote.person()));
            } else if (proven.fact() instanceof PlanApproved approved) {
                ApprovalStatement template = approved.template();
                String change = template.subject().id().toString();
                for (String person : approved.ballot().approvers()) {
                    Optional<KeptRound> kept = approved.ballot().keptFor(person);
                    Signer signer = new Signer(
                            template.subject().uid(),
                            kept.map(KeptRound::round).orElse(template.round()),
                            kept.map(KeptRound::plan).orElse(approved.plan()),
                            person);
                    String proof = signers.contains(signer) ? SIGNED : WITNESSED;
                    proofs.add(new ApprovalProof(
                            proven.entry().number(),
                            change,
                            template.round(),
                            person,
                            proof,
                            kept.map(KeptRound::round).orElse(null)));
                }
            }
        }
        return proofs;
    }
}
