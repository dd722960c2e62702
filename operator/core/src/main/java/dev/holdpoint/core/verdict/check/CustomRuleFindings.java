package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.CustomFinding;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the findings of custom rules. */
final class CustomRuleFindings implements Check {
    static final Rule RULE = new Rule(
            "own-rule",
            Rule.Group.ATTENTION,
            "a custom rule in one of your policies (`spec.rules`) is true for a resource, or cannot be evaluated"
                    + " before the apply",
            "refuse or ask, as the rule says; an invalid rule refuses",
            "A custom rule in one of your signed policies requires this.");

    private static final String USUAL = "Ask the policy's signers what to do instead.";

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        Map<String, PlannedAction> actions = new HashMap<>();
        seen.classified().forEach(one -> actions.putIfAbsent(one.action().address(), one.action()));
        return seen.own().stream().map(found -> finding(actions, found)).toList();
    }

    private static Finding finding(Map<String, PlannedAction> actions, CustomFinding found) {
        FindingDraft draft = found.refuse() ? RULE.refuse(found.tier()) : RULE.ask(found.tier());
        FindingDraft at = Optional.ofNullable(actions.get(found.address()))
                .map(draft::at)
                .orElseGet(() -> draft.at(found.address()));
        String remedy = found.remedy().isEmpty() ? USUAL : found.remedy();
        FindingDraft said = at.saw("`" + found.rule() + "`: " + found.saw());
        return found.refuse() ? said.requester(remedy) : said.approvers(remedy);
    }
}
