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
            Rule.Group.ATTENTION,
            "the plan covers only part of the configuration: `complete: false`, deferred changes, targets or"
                    + " excludes, or resources in the prior state that the plan does not list; or the change requests targets or a refresh mode",
            "ask, one tier up; normal for a refresh-only plan, high without a refresh. Refuse a requested one without `maintenance`, if a target"
                    + " matches nothing, if it moves resources, if its edits may be why a resource is missing, or if it skips the refresh and does more than remove resources from the state",
            "Changes that a partial plan leaves out are still pending.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        if (!seen.background().scope().isWhole()) {
            return RepairFindings.of(seen);
        }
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
