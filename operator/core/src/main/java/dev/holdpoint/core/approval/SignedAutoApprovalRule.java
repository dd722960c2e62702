package dev.holdpoint.core.approval;

import dev.holdpoint.core.verdict.check.AutoApprovalRule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An auto-approval rule with its signers and its use count from the ledger.
 *
 * @param cover the rule's identity and expiry
 * @param rule the plans that it covers
 * @param signers names on the roster, in order
 * @param used how many plans it has approved since it was signed with this expiry
 * @param uses how many plans it may approve
 */
public record SignedAutoApprovalRule(
        AutoApproval cover, AutoApprovalRule rule, List<String> signers, int used, int uses) {
    public SignedAutoApprovalRule {
        signers = List.copyOf(signers);
    }

    /** Why it covers nothing at a moment; empty while it holds. */
    public Optional<String> problem(Instant moment) {
        if (!moment.isBefore(cover.until())) {
            return Optional.of("it ended at " + cover.until());
        }
        return used < uses
                ? Optional.empty()
                : Optional.of("it is used up; people signed it for " + uses + (uses == 1 ? " plan" : " plans"));
    }
}
