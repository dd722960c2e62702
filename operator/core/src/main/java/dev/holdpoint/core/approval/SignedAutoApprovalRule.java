package dev.holdpoint.core.approval;

import dev.holdpoint.core.verdict.check.AutoApprovalRule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A standing rule as people signed it and as a ledger remembers it.
 *
 * @param cover names it, with the moment at which it ends
 * @param rule what it covers
 * @param signers names on the roster, in order
 * @param used how many plans were approved by it since it was signed with this end
 * @param uses how many may be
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
