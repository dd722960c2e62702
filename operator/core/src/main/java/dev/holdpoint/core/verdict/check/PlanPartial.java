package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;

/** Raises the tier of plans made with targets, excludes or deferred changes. */
final class PlanPartial implements Check {
    static final Rule RULE = new Rule(
            "plan-partial",
            "the plan covers only part of the configuration: `complete: false`, deferred changes, targets or"
                    + " excludes, or resources in the prior state that the plan does not list",
            "ask, one tier up",
            "Changes that a partial plan leaves out are still pending.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        Plan plan = seen.plan();
        if (plan.health().errored() == Plan.Said.YES || plan.effective().isEmpty()) {
            return List.of();
        }
        if (!seen.isPartial()) {
            return List.of();
        }
        long listed = plan.actions().stream().filter(PlannedAction::managed).count();
        int held = plan.prior().size();
        return List.of(RULE.ask(Ordinary.above(Ordinary.tier(seen)))
                .saw(
                        listed < held
                                ? "the plan lists " + listed + " resources, but the state has " + held
                                        + "; targets, excludes or deferred changes leave the rest out."
                                : "this is a partial plan: targets, excludes or deferred changes leave something out.")
                .approvers(
                        "Ask why the whole plan is not applied; targets are for repairs.",
                        "Prefer a plan without targets, which shows every pending change."));
    }
}
