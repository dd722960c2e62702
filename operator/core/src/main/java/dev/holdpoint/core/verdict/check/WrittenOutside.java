package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.OutsideWrite;
import java.util.ArrayList;
import java.util.List;

/** Names the outside writes that make a plan's state, or the outputs that it reads, differ from what was last applied. */
final class WrittenOutside implements Check {
    static final Rule RULE = new Rule(
            "outside-write",
            Rule.Group.ATTENTION,
            "the state of this stack, or of one in its `upstreams`, was written outside Holdpoint",
            "ask, without a higher tier, until the write is taken in. After a take-in of this stack: note, if the plan leaves its blocks alone",
            "Until the take-in, Holdpoint plans with the older state and its outputs.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        EarlierOrders orders = seen.background().orders();
        List<Finding> found = new ArrayList<>();
        orders.outside().stream()
                .filter(it -> it.status() == OutsideWrite.Status.PENDING)
                .forEach(write -> found.add(RULE.ask(Ordinary.tier(seen))
                        .saw("this plan was made from an outdated state, which lacks " + write.words() + ".")
                        .platform("Take the outside state in, or discard it. This change is then planned again.")));
        orders.outdatedUpstreams()
                .forEach(stack -> found.add(RULE.ask(Ordinary.tier(seen))
                        .saw("this plan may use outdated outputs of the stack " + stack
                                + ", whose state was written outside Holdpoint and is not taken in yet.")
                        .approvers(
                                "Ask the person who applied " + stack
                                        + " whether an output that this stack reads has changed.",
                                "If it has, wait for the take-in. This change is then planned again.")));
        List<OutsideWrite> undone = EmergencyUndone.undone(seen);
        EmergencyUndone.takeIns(seen).stream()
                .filter(it -> !undone.contains(it))
                .forEach(takeIn -> found.add(RULE.note(Tier.NONE)
                        .saw("this plan leaves the emergency change from " + takeIn.words() + " as it is.")
                        .because("The first full apply after a take-in ends the protection of its resources.")
                        .approvers("Check that the emergency's edits are in this change or on the base branch.")));
        return found;
    }
}
