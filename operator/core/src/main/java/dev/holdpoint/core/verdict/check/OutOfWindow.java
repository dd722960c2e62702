package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;

/** Refuses plans outside a change window or during a freeze. */
final class OutOfWindow implements Check {
    static final Rule RULE = new Rule(
            "out-of-window",
            Rule.Group.ATTENTION,
            "a policy's change window is closed, or a freeze is in effect",
            "refuse until it opens; in the cluster the plan is still reviewed, and its apply waits",
            "The people who would fix a failed change may be unavailable.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.terms()
                .closed()
                .map(
                        why -> List.of(
                                RULE.refuse(Tier.NORMAL)
                                        .saw(why + ".")
                                        .requester(
                                                "Wait until the window opens.",
                                                "If this change fixes an outage, ask the policy's signers to open the window before anyone approves: a changed policy starts a new round.")))
                .orElse(List.of());
    }
}
