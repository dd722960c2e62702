package dev.holdpoint.review.derive;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.Verdict;
import java.util.Map;
import java.util.Optional;

/**
 * What follows from the evidence.
 *
 * @param verdict refused, or humans at a tier; with every finding
 * @param quorum how many people the policies ask for at that tier, where no standing rule holds
 * @param cover the standing rule that covers the plan; whether it still holds is for whoever counts
 * @param actions counts by effect
 * @param imported what the stack would take over, by address; see {@code Plan.imported}
 * @param review {@code REVIEW.md}, at most 65,536 characters
 * @param planJson {@code plan.json}: redacted, machine-readable
 */
public record Derived(
        Verdict verdict,
        Quorum quorum,
        Optional<AutoApproval> cover,
        ApprovalStatement.Actions actions,
        Map<String, ResourceIdentity> imported,
        byte[] review,
        byte[] planJson) {
    public Derived {
        imported = Frozen.map(imported);
    }

    /** Whom the review asks. */
    public Quorum asked() {
        return cover.isPresent() ? Quorum.nobody() : quorum;
    }
}
