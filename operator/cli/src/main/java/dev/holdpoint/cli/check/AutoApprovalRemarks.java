package dev.holdpoint.cli.check;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StandingRuleSpec;
import dev.holdpoint.cli.SpecFile;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.MinimumQuorum;
import dev.holdpoint.review.derive.Quorums;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains how auto-approval rules relate to a plan, judging by the plan alone. Their signers and use counts are in the
 * ledger, so these remarks never make {@code check} report that no approval is required.
 */
record AutoApprovalRemarks(List<SpecFile<PolicySpec>> policies, Optional<StackSpec> stack, Instant now) {
    /** One sentence for each rule of each policy. */
    List<String> of(CheckInput seen, Verdict verdict) {
        List<String> remarks = new ArrayList<>();
        for (SpecFile<PolicySpec> policy : policies) {
            List<StandingRuleSpec> rules = policy.spec().standing == null ? List.of() : policy.spec().standing;
            for (StandingRuleSpec rule : rules) {
                String name = "the auto-approval rule " + rule.name + " of ChangePolicy " + policy.name();
                remarks.add(
                        EffectivePolicies.standing(rule)
                                .objection(seen, verdict)
                                .or(() -> ended(rule))
                                .or(() -> others(policy, verdict))
                                .map(why -> name + " does not cover this plan: " + why)
                                .orElse(
                                        name + " covers this plan until " + rule.until
                                                + ", as far as a plan tells; its signatures and its use so far can only be checked with the ledger"));
            }
        }
        return remarks;
    }

    private Optional<String> ended(StandingRuleSpec rule) {
        try {
            return rule.until != null && now.isBefore(Instant.parse(rule.until))
                    ? Optional.empty()
                    : Optional.of("it ended at " + rule.until);
        } catch (DateTimeException e) {
            return Optional.of("its end cannot be read: " + rule.until);
        }
    }

    private Optional<String> others(SpecFile<PolicySpec> policy, Verdict verdict) {
        List<PolicySpec> besides = policies.stream()
                .filter(other -> !other.equals(policy))
                .map(SpecFile::spec)
                .toList();
        return Quorums.asks(
                        verdict.tier(),
                        stack.map(spec -> MinimumQuorum.under(besides, spec)).orElse(besides))
                ? Optional.of("another policy or the stack's floor asks for people")
                : Optional.empty();
    }
}
