package dev.holdpoint.controller.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.check.AutoApprovalRule;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.settings.AutoApprovalHistory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports in a policy's status the problems of its auto-approval rules that the API server cannot validate. One policy
 * can be in several ledgers, so the status omits whatever differs between them; reviews show how often a rule was used.
 */
final class AutoApprovalStatus {
    private AutoApprovalStatus() {}

    /** The message of settings that are in force; with each standing rule that has ended, and each type that none ever covers. */
    static String inForce(HasMetadata object, History history, RoundDerivation rounds, Clock clock) {
        if (!(object instanceof ChangePolicy policy) || policy.getSpec().standing == null) {
            return "in force";
        }
        List<String> words = new ArrayList<>(List.of("in force"));
        Catalog catalog = rounds.catalog(List.of(policy.getSpec()));
        Instant now = clock.instant();
        for (SignedAutoApprovalRule rule :
                AutoApprovalHistory.of(history.proven(), policy.getMetadata().getName(), policy.getSpec().version)) {
            String name = "the auto-approval rule " + rule.cover().rule();
            if (!now.isBefore(rule.cover().until())) {
                words.add(name + " has ended");
            }
            rule.rule().types().stream().sorted().forEach(type -> {
                TypeFacts facts = catalog.facts(type, type);
                // Another policy of the same stack may describe it.
                String unless = facts.known() ? "" : ", unless another policy of the stack describes it";
                AutoApprovalRule.unfit(facts)
                        .ifPresent(why -> words.add(name + " never covers " + type + ", which " + why + unless));
            });
        }
        return String.join("; ", words);
    }
}
