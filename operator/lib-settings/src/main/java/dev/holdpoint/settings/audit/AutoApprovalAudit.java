package dev.holdpoint.settings.audit;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.review.derive.Quorums;
import dev.holdpoint.settings.AutoApprovalHistory;
import dev.holdpoint.settings.StackDocuments;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Audits an approval that has no votes: people must have signed the auto-approval rule that it names, and the rule must
 * still have been valid. The ledger has only the plan's counts by effect, not its exact changes.
 *
 * @param before the ledger entries before the approval
 * @param settings the stack's settings, as recorded at that time
 */
record AutoApprovalAudit(List<Proven> before, StackDocuments settings) {

    /** Why nobody may be left out; empty when people said so. */
    Optional<String> problem(AutoApproval cover, ApprovalStatement template, Instant time) {
        boolean counts = settings.policies().stream()
                .anyMatch(policy ->
                        policy.id().name().equals(cover.policy()) && policy.id().version() == cover.version());
        Optional<SignedAutoApprovalRule> rule = AutoApprovalHistory.of(before, cover.policy(), cover.version()).stream()
                .filter(one -> one.cover().equals(cover))
                .findFirst();
        if (!counts || rule.isEmpty()) {
            return Optional.of("nobody was asked, and the settings that were recorded before it do not have "
                    + cover.words() + ", until " + cover.until());
        }
        return rule.get()
                .problem(time)
                .map(why -> cover.words() + ", did not hold: " + why)
                .or(() -> effects(rule.get(), template.actions()))
                .or(() -> others(cover, template.tier()));
    }

    private static Optional<String> effects(SignedAutoApprovalRule signed, ApprovalStatement.Actions actions) {
        boolean covered = actions.replace() + actions.delete() + actions.forget() == 0
                && (actions.create() == 0 || signed.rule().effects().contains(Effect.CREATE))
                && (actions.update() == 0 || signed.rule().effects().contains(Effect.UPDATE))
                && actions.create() + actions.update() <= signed.rule().atMost();
        return covered
                ? Optional.empty()
                : Optional.of(signed.cover().words() + ", does not cover what the plan does: " + actions);
    }

    /** What asks has a tier of its own, and none that nobody answers for. */
    private Optional<String> others(AutoApproval cover, Tier tier) {
        return switch (settings.policySpecsBesides(cover.policy())) {
            case Parsed.Bad<List<PolicySpec>>(var reason) -> Optional.of(reason);
            case Parsed.Ok<List<PolicySpec>>(var others) ->
                tier.compareTo(Tier.NORMAL) > 0 || Quorums.asks(tier, others)
                        ? Optional.of("nobody was asked, and the settings that were recorded before it ask for people"
                                + " besides " + cover.words())
                        : Optional.empty();
        };
    }
}
