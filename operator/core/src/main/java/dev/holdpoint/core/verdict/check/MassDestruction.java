package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.dataloss.AttachmentResources;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Refuses destroy runs, and plans that destroy much of a stack. */
final class MassDestruction implements Check {
    static final Rule RULE = new Rule(
            "mass-destroy",
            Rule.Group.ATTENTION,
            "the plan is a destroy run (made with `-destroy`, or a delete has no reason in the configuration); or"
                    + " it destroys, replaces or forgets more resources than `massDestroy.count` (default 5), or more than"
                    + " `massDestroy.percent` of the stack (default 20%) and at least `massDestroy.minCount` resources"
                    + " (default 3, or 2 if the policy sets a percentage). Replacements of resources that store nothing do"
                    + " not count, nor do attachments and associations that are replaced along with what they join. If only"
                    + " such minor resources are lost, the percentage is at least 50%",
            "refuse. Outside production, if every guard that covers a resource has a lift: ask, normal, while the"
                    + " stack is marked `spec.disposable`; ask, high, if the change declares `intent.kind: Decommission`."
                    + " With `maintenance`: ask, high, if the change's edits explain each loss, unless it is a destroy run, loses more than half of a production stack,"
                    + " or loses more resources of unknown types than the count",
            "So many losses are hard to review, and a wrong account, state or flag looks exactly like this.");

    private static final int HALF = 50;

    private static final Set<Effect> REPLACED = Set.of(Effect.REPLACE_DESTROY_FIRST, Effect.REPLACE_CREATE_FIRST);

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return saw(seen)
                .map(saw -> List.of(withoutWayAround(seen, finding(seen, saw))))
                .orElse(List.of());
    }

    /** The usual advice names flags and declarations, with which the requester would make an emergency's undoing their own. */
    private static Finding withoutWayAround(CheckInput seen, Finding finding) {
        return finding.severity() == Severity.REFUSE
                        && !EmergencyUndone.undone(seen).isEmpty()
                ? RULE.refuse(finding.tier()).saw(finding.saw()).requester(EmergencyUndone.DO_NOT_DECLARE)
                : finding;
    }

    private static Finding finding(CheckInput seen, String saw) {
        Optional<LocalDate> disposable = seen.disposable();
        boolean declared = seen.intent().map(Intent::decommission).orElse(false)
                && !seen.terms().production();
        if (disposable.isEmpty() && !declared) {
            return LargeRemoval.applies(seen) ? LargeRemoval.finding(seen, saw) : refuse(seen, saw);
        }
        List<String> guards = new GuardMatches(seen).standing();
        if (!guards.isEmpty() && LargeRemoval.applies(seen)) {
            return LargeRemoval.finding(seen, saw);
        }
        if (!guards.isEmpty()) {
            return refuse(
                    seen,
                    saw + (disposable.isPresent() ? " The stack is disposable" : " A decommission was declared")
                            + ", but these guards have no lift: " + FindingPhrases.list(guards) + ".");
        }
        return disposable
                .map(until -> RULE.ask(Tier.NORMAL)
                        .saw(saw + " The platform marked this stack as disposable until " + until + "."))
                .orElseGet(() ->
                        RULE.ask(Tier.HIGH).saw(saw + " A decommission was declared, and the stack is not production."))
                .approvers("Check that nothing else uses the destroyed resources.");
    }

    private static Finding refuse(CheckInput seen, String saw) {
        if (seen.lost().stream().allMatch(one -> one.action().effect().isReplace())) {
            return RULE.refuse(Tier.CRITICAL)
                    .saw(saw)
                    .requester(
                            "Find the edit that forces the replacements, and revert it if that was not intended. Replacing a network replaces everything in it.",
                            "Otherwise replace them in batches, with at most " + most(seen)
                                    + " in each change. With `for_each`, each instance can have its own value.",
                            "If they must be replaced together, the platform team can raise `massDestroy` in the policies of this"
                                    + " stack for that one change.");
        }
        return RULE.refuse(Tier.CRITICAL)
                .saw(saw)
                .requester(
                        "Check that this plan is intended, and was made with the right stack, account and state.",
                        "Never destroy to clean up what a wrong plan created; show the plan to the platform team.",
                        "To retire individual resources, delete their blocks from the configuration, a few at a time.",
                        "To retire a stack that is not production, declare `intent.kind: Decommission`; in production the"
                                + " platform team must change the stack first.");
    }

    /** How many may go in one change. */
    private static long most(CheckInput seen) {
        EffectivePolicy.MassDestroy limit = seen.terms().massDestroy();
        long most = limit.count();
        for (EffectivePolicy.Share share : limit.shares()) {
            long byShare = (long) share.percent() * seen.predicted().managedCount() / 100;
            most = Math.min(most, Math.max(share.minimum() - 1, byShare));
        }
        return Math.max(1, most);
    }

    private static Optional<String> saw(CheckInput seen) {
        List<ClassifiedChange> lost = seen.lost();
        long unexplained = lost.stream()
                .filter(one -> one.action().effect() == Effect.DELETE
                        && one.action().reason().isEmpty())
                .count();
        int all = Math.max(1, seen.predicted().managedCount());
        long forgotten = lost.stream()
                .filter(one -> one.action().effect() == Effect.FORGET)
                .count();
        String verb = forgotten == 0
                ? "Destroys or replaces "
                : forgotten == lost.size() ? "Stops managing " : "Destroys, replaces or stops managing ";
        String share = verb + lost.size() + " of " + all + " resources (" + lost.size() * 100L / all + "%).";
        if (!lost.isEmpty() && seen.contents().filter(PlanContents::destroys).isPresent()) {
            return Optional.of("this is a destroy run: the plan was made with `-destroy`. " + share);
        }
        if (unexplained > 0) {
            return Optional.of("this is a destroy run: "
                    + FindingPhrases.count(unexplained, "delete has", "deletes have")
                    + " no reason in the configuration. " + share);
        }
        EffectivePolicy.MassDestroy limit = seen.terms().massDestroy();
        List<ClassifiedChange> counted = counted(seen);
        if (counted.size() > limit.count()) {
            return Optional.of(
                    share + " The limit is " + FindingPhrases.count(limit.count(), "resource.", "resources."));
        }
        // A small stack loses a fifth of itself with an alarm and its dashboard.
        int least = counted.stream().allMatch(MassDestruction::isSmall) ? HALF : 0;
        return limit.shares().stream()
                .filter(one -> counted.size() >= one.minimum()
                        && counted.size() * 100L > (long) Math.max(least, one.percent()) * all)
                .findFirst()
                .map(one -> share + " The limit is " + one.percent() + "%.");
    }

    /** The losses that count towards the limits. */
    static List<ClassifiedChange> counted(CheckInput seen) {
        AttachmentResources links = new AttachmentResources(seen.lost());
        return seen.lost().stream()
                .filter(one -> !isMadeAnew(one) && !links.follows(one))
                .toList();
    }

    private static boolean isMadeAnew(ClassifiedChange one) {
        return REPLACED.contains(one.action().effect()) && isSmall(one);
    }

    private static boolean isSmall(ClassifiedChange one) {
        Holds holds = one.facts().holds();
        return one.facts().known()
                && one.facts().protects().isEmpty()
                && (holds == Holds.NOTHING || holds == Holds.ACTOR);
    }
}
