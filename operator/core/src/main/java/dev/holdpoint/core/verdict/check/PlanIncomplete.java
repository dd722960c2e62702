package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;
import java.util.regex.Pattern;

/** Refuses failed plans: an engine writes a plan file even after an error. */
final class PlanIncomplete implements Check {
    static final Rule RULE = new Rule(
            "plan-incomplete",
            Rule.Group.ATTENTION,
            "planning failed (`errored`), the engine would not apply the plan (`applyable: false`) although it has"
                    + " changes, or the plan cannot be read; or the plan is `applyable` but lists nothing",
            "refuse; ask, normal, if nothing is listed; note for Terraform 1.5, whose JSON does not say whether"
                    + " planning failed",
            "An incomplete plan shows less than what would happen.");

    private static final Pattern OLDER = Pattern.compile("(0\\.[0-9]+|1\\.[0-4])\\..*");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        Plan.Health health = seen.plan().health();
        if (health.errored() == Plan.Said.NOTHING && predatesErrored(seen.plan().engine())) {
            return List.of(RULE.note(Tier.NONE)
                    .saw(Finding.NOT_CHECKED
                            + "whether planning failed (Terraform 1.5 does not record it in the JSON).")
                    .requester("Check the exit code of `terraform plan`. Terraform does not apply a failed plan."));
        }
        if (health.errored() == Plan.Said.NOTHING) {
            // Older engines never record it, and are refused as unsupported.
            return OLDER.matcher(seen.plan().engine().version()).matches()
                    ? List.of()
                    : List.of(
                            RULE.refuse(Tier.HIGH)
                                    .saw("the plan does not say whether planning failed.")
                                    .requester(
                                            "Give the unedited output of `terraform show -json` for a saved plan, not for a state."));
        }
        if (health.errored() == Plan.Said.YES) {
            return List.of(RULE.refuse(Tier.HIGH)
                    .saw("planning stopped with an error, so this plan is incomplete.")
                    .requester(
                            "Run plan again and read the engine's error: it names the file and the line.",
                            "If it is `prevent_destroy`, keep that line and revert the edit that would destroy the resource.",
                            "Push the corrected files; a new plan is made from them."));
        }
        boolean changes =
                !seen.plan().effective().isEmpty() || !seen.plan().outputs().isEmpty();
        if (health.applyable() == Plan.Said.NO && changes) {
            return List.of(RULE.refuse(Tier.HIGH)
                    .saw("the plan would change something, but the engine marks it as not applyable.")
                    .requester(
                            "Make the plan again, without refresh-only or other special modes.",
                            "If that does not help, show the engine's messages to the platform team."));
        }
        boolean listed = changes
                || !seen.plan().drift().isEmpty()
                || seen.plan().actions().stream().anyMatch(action -> action.effect() != Effect.NOOP);
        if (health.applyable() == Plan.Said.YES && !listed) {
            return List.of(RULE.ask(Tier.NORMAL)
                    .saw("the engine says that there is something to apply, and the plan lists nothing.")
                    .approvers(
                            "Have the plan made again: a truncated or edited file looks like this.",
                            "If that does not help, read the plan with `terraform show`."));
        }
        return List.of();
    }

    /** Terraform added {@code errored} to the JSON in 1.6. A plan, unlike a state, has a timestamp. */
    private static boolean predatesErrored(Plan.Engine engine) {
        return engine.version().startsWith("1.5.") && !engine.made().isEmpty();
    }

    /** For a plan that could not be read: place and reason stand in for it. */
    static Finding unreadable(String place, String reason) {
        return RULE.refuse(Tier.HIGH)
                .saw("the plan cannot be read (" + FindingPhrases.quoted(place) + "): " + reason + ".")
                .platform(
                        "Make the plan again; a truncated or edited file looks like this.",
                        "If it happens twice, look at the run's log and at the engine's version.");
    }
}
