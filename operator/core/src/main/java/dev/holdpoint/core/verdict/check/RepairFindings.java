package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a plan with the targets and the refresh mode that its change requests. */
final class RepairFindings {
    private RepairFindings() {}

    /** Why the plan file is not the requested kind of plan; empty if it is, or if no run of Holdpoint made it. */
    static Optional<String> forgery(CheckInput seen, PlanContents file) {
        if (seen.background().change().isEmpty()) {
            return Optional.empty();
        }
        if (!file.scope().targets().equals(seen.background().scope().targets())) {
            return Optional.of("the plan file has other targets than the change.");
        }
        if ((file.scope().refresh() == PlanScope.Refresh.ONLY) != seen.onlyRefreshes()) {
            return Optional.of("the plan file has another refresh mode than the change.");
        }
        return seen.onlyRefreshes() && !seen.plan().effective().isEmpty()
                ? Optional.of("a refresh-only plan has actions on resources.")
                : Optional.empty();
    }

    /** A refresh-only plan carries out {@code moved} blocks and lists them only as drift, where no guard would see them. */
    static boolean movesUnlisted(CheckInput seen) {
        return seen.onlyRefreshes() && seen.plan().drift().stream().anyMatch(PlannedAction::moves);
    }

    static List<Finding> of(CheckInput seen) {
        PlanScope scope = seen.background().scope();
        FindingDraft refusal = PlanPartial.RULE.refuse(Tier.HIGH);
        if (!seen.terms().maintenance()) {
            return List.of(refusal.saw("the stack's policies do not allow targets or another refresh mode.")
                    .requester("Ask the settings signers to set `maintenance: true` in each policy of the stack."));
        }
        if (movesUnlisted(seen)
                || (scope.isPartial() && seen.plan().actions().stream().anyMatch(PlannedAction::moves))) {
            return List.of(refusal.saw("this partial plan moves resources in the state.")
                    .because(
                            "Its edits are not merged, so the next plan would destroy the resources at their new addresses.")
                    .requester("Apply the `moved` blocks in a change with a full plan."));
        }
        if (scope.isPartial()
                && mayLookElsewhere(seen)
                && seen.plan().drift().stream().anyMatch(RealityLost::isGone)) {
            return List.of(
                    refusal.saw(
                                    "this partial plan drops missing resources from the state, and its edits may be why they were not found.")
                            .because(
                                    "An edit that is never merged could take resources that exist out of the state, and out of their guards.")
                            .requester(
                                    "First refresh the state without edits: run `holdpoint propose --refresh-only` with `--stack`."));
        }
        List<Finding> found = new ArrayList<>();
        switch (scope.refresh()) {
            case NORMAL -> {}
            case ONLY ->
                found.add(
                        PlanPartial.RULE
                                .ask(Tier.NORMAL)
                                .saw(
                                        "this is a refresh-only plan: it updates the state and the outputs, changes no resource, and merges no edits.")
                                .approvers(
                                        "Check that the state should accept these values. Unless the configuration gets them too, the next full plan reverts them."));
            case SKIP -> found.add(unrefreshed(seen));
        }
        if (!scope.targets().isEmpty()) {
            found.add(targeted(seen, scope.targets()));
        }
        return found;
    }

    static boolean mayLookElsewhere(CheckInput seen) {
        return (seen.onlyRefreshes() && seen.background().editsFiles())
                || seen.quiet().orElse(List.of()).stream()
                        .anyMatch(change -> !(change instanceof QuietChange.Unprotected));
    }

    private static Finding unrefreshed(CheckInput seen) {
        String why = "Without a refresh, the plan may not show the resources as they are.";
        List<String> others = seen.plan().effective().stream()
                .filter(action -> action.effect() != Effect.FORGET)
                .map(PlannedAction::address)
                .toList();
        return others.isEmpty() && !seen.lost().isEmpty()
                ? PlanPartial.RULE
                        .ask(Tier.HIGH)
                        .saw("this plan was made without a refresh, to remove resources from the state.")
                        .because(why)
                        .approvers("Check that they cannot be repaired in the cloud instead.")
                : PlanPartial.RULE
                        .refuse(Tier.HIGH)
                        .saw("a plan without a refresh may only remove resources from the state, and this one "
                                + (others.isEmpty() ? "removes none." : "changes " + FindingPhrases.list(others) + "."))
                        .because(why)
                        .requester(
                                "Keep only `removed` blocks with `destroy = false` in this change, or name their resources as targets.");
    }

    /** The engines accept a target that matches nothing. */
    private static Finding targeted(CheckInput seen, List<String> targets) {
        List<String> unmatched = targets.stream()
                .filter(target -> Stream.concat(
                                seen.known().stream(),
                                seen.plan().actions().stream().map(PlannedAction::address))
                        .noneMatch(address -> address.equals(target)
                                || address.startsWith(target + ".")
                                || address.startsWith(target + "[")))
                .toList();
        return unmatched.isEmpty()
                ? PlanPartial.RULE
                        .ask(Ordinary.above(Ordinary.tier(seen)))
                        .saw("this plan is limited to these targets and their dependencies: "
                                + FindingPhrases.list(targets) + ". Its apply merges no edits.")
                        .approvers("Ask why a full plan cannot be applied, and who follows up with one.")
                : PlanPartial.RULE
                        .refuse(Tier.NORMAL)
                        .saw("no resource matches the target " + FindingPhrases.list(unmatched) + ".")
                        .because("The plan does not do what was requested.")
                        .requester("Request it again with the full address, as a plan prints it.");
    }
}
