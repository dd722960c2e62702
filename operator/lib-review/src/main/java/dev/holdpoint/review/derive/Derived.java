package dev.holdpoint.review.derive;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.LiftRequests;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of a derivation.
 *
 * @param verdict refused, or approvable at a tier; with every finding
 * @param quorum the approvals that the policies require at that tier, unless an auto-approval rule applies
 * @param cover the auto-approval rule that covers the plan; the vote count checks whether it is still valid
 * @param actions counts by effect
 * @param imported the resources that the stack would import, by address; see {@code Plan.imported}
 * @param review {@code REVIEW.md}, at most 65,536 characters
 * @param planJson {@code plan.json}: redacted, machine-readable
 * @param recovery the recovery points that the attestor must see before the plan is applied
 * @param effects the summary for the ledger
 * @param lifts the lifts that a refused plan lacks
 * @param attachments further files of the preview, by name: the complete diff and the plan in the engine's format
 * @param outward the harms to compare with other stacks' guards; not redacted
 */
public record Derived(
        Verdict verdict,
        Quorum quorum,
        Optional<AutoApproval> cover,
        ApprovalStatement.Actions actions,
        Map<String, ResourceIdentity> imported,
        byte[] review,
        byte[] planJson,
        RecoveryNeeds recovery,
        OrderEffects effects,
        List<LiftRequests.Request> lifts,
        Map<String, byte[]> attachments,
        List<OutwardHarm> outward) {
    public Derived {
        imported = Frozen.map(imported);
        attachments = Frozen.map(attachments);
    }

    /** For an order that stores a state and applies no plan. */
    public Derived(
            Verdict verdict,
            Quorum quorum,
            Optional<AutoApproval> cover,
            ApprovalStatement.Actions actions,
            Map<String, ResourceIdentity> imported,
            byte[] review,
            byte[] planJson,
            RecoveryNeeds recovery) {
        this(
                verdict,
                quorum,
                cover,
                actions,
                imported,
                review,
                planJson,
                recovery,
                OrderEffects.NONE,
                List.of(),
                Map.of(),
                List.of());
    }

    /** The same for a stored state, all of whose resources count as imported. */
    Derived storing(Set<String> addresses) {
        return new Derived(
                verdict,
                quorum,
                cover,
                actions,
                imported,
                review,
                planJson,
                recovery,
                effects.with(OrderEffects.Kind.IMPORT, addresses.stream().map(Address::type)),
                lifts,
                attachments,
                outward);
    }

    /** Whom the review asks. */
    public Quorum asked() {
        return cover.isPresent() ? Quorum.nobody() : quorum;
    }
}
