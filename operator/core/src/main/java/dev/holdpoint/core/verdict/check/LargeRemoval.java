package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.List;

/** The {@code mass-destroy} finding under the option {@code maintenance}. Other rules judge stateful and undeclared losses. */
final class LargeRemoval {
    private LargeRemoval() {}

    /** The option does not cover a destroy run. */
    static boolean applies(CheckInput seen) {
        return seen.terms().maintenance()
                && seen.contents().filter(PlanContents::destroys).isEmpty()
                && seen.lost().stream()
                        .map(ClassifiedChange::action)
                        .noneMatch(action -> action.effect() == Effect.DELETE
                                && action.reason().isEmpty());
    }

    static Finding finding(CheckInput seen, String saw) {
        List<ClassifiedChange> lost = MassDestruction.counted(seen);
        FindingDraft refusal = MassDestruction.RULE.refuse(Tier.CRITICAL);
        // Imports in the same plan must not make the stack look larger.
        long half = (seen.predicted().managedCount()
                        - seen.plan().actions().stream()
                                .filter(PlannedAction::importing)
                                .count())
                / 2;
        if (seen.terms().production() && lost.size() > half) {
            return refusal.saw(saw + " That is most of a production stack.")
                    .requester(
                            "Check that this plan is intended, and was made with the right stack, account and state.",
                            "One change can remove or replace at most " + half
                                    + " of these resources. To retire the whole stack, settings signers first lower its `stage`.");
        }
        EditedBlocks edits = seen.background().edits().get();
        List<String> unexplained = lost.stream()
                .map(ClassifiedChange::action)
                .filter(action -> !isExplained(seen, edits, action))
                .map(PlannedAction::address)
                .toList();
        if (!unexplained.isEmpty()) {
            return refusal.saw(saw + " No edit of this change explains the loss of " + FindingPhrases.list(unexplained)
                            + ".")
                    .requester(
                            seen.quiet().isEmpty()
                                    ? "Give the configuration before and after the change (`--base DIR` and `--head DIR`)."
                                    : "Find the cause, such as a commit that was never applied, a data source or a new provider version.",
                            "If the loss is intended, name replacements with `-replace`, and apply removals in parts with `-target`.");
        }
        List<String> unknown = lost.stream()
                .filter(one -> !one.facts().known()
                        && new LiftMatches(seen, one).bound().findAny().isEmpty())
                .map(one -> one.action().address())
                .toList();
        if (unknown.size() > seen.terms().massDestroy().count()) {
            return refusal.saw(saw + " These are not in the catalog, and may store data: "
                            + FindingPhrases.list(unknown) + ".")
                    .requester(
                            "Ask the settings signers to add their types to the policy's `catalog`, or to lift the guard that covers them.");
        }
        return MassDestruction.RULE
                .ask(Tier.HIGH)
                .saw(saw + " The change accounts for each of them.")
                .approvers("Check that nothing else uses these resources.");
    }

    private static boolean isExplained(CheckInput seen, EditedBlocks edits, PlannedAction action) {
        return action.isTainted()
                || seen.plan().engine().equals(Plan.Engine.TEMPLATES)
                || Address.stack(action.address())
                        .map(Address::configured)
                        .filter(stack -> edits.values().contains(stack)
                                || edits.instances().contains(stack))
                        .isPresent()
                || PartlyApplied.removesLeftover(seen, action)
                || (action.effect().isReplace() ? edits.values() : edits.instances())
                        .contains(Address.configured(action.stateAddress()));
    }
}
