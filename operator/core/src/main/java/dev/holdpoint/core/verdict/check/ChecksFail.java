package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.FailedCheck;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;

/** Reports failed {@code check} blocks. The engines only warn and continue, and nobody reads a run's warnings. */
final class ChecksFail implements Check {
    static final Rule RULE = new Rule(
            "checks-fail",
            Rule.Group.ATTENTION,
            "a `check` block or another condition in the configuration fails, or cannot be evaluated",
            "ask, normal",
            "The configuration's authors wrote this condition to detect a problem.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.plan().failed().stream().map(ChecksFail::finding).toList();
    }

    private static Finding finding(FailedCheck one) {
        String said = one.messages().isEmpty()
                ? ""
                : " Its message: "
                        + FindingPhrases.first(one.messages().stream()
                                .map(FindingPhrases::quoted)
                                .toList()) + ".";
        return RULE.ask(Tier.NORMAL)
                .at(one.address())
                .saw("a condition in the configuration fails." + said)
                .approvers("Check whether it also failed before this change, and who owns it.");
    }
}
