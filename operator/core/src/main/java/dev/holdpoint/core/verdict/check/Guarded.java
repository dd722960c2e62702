package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Enforces DeletionGuards. */
final class Guarded implements Check {
    static final Rule RULE = new Rule(
            "guarded",
            "a resource under a DeletionGuard is destroyed, replaced, removed from the state, moved or imported,"
                    + " or loses a protection, a column or a volume; or a CloudFormation update has unknown effects",
            "refuse; ask, critical, if the guard was lifted for exactly this address before the change was opened. With `maintenance`, a move within one type and an import that changes nothing need no lift, if the same guards cover the resource afterwards and neither address has a lift",
            "A signed guard protects this resource. Lifting a guard and destroying the resource are always"
                    + " separate steps.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        GuardMatches liens = new GuardMatches(seen);
        for (ClassifiedChange one : seen.classified()) {
            applying(seen, one, liens)
                    .min(GuardMatches.STRICTEST)
                    .ifPresent(lien -> found.add(finding(seen, one, harm(one).orElseThrow(), lien)));
        }
        Set<String> reported = RealityLost.accepted(seen);
        for (PlannedAction drifted : seen.plan().drift()) {
            if (drifted.managed() && drifted.effect() == Effect.DELETE && !reported.contains(drifted.address())) {
                liens.on(new ClassifiedChange(drifted, seen.terms().catalog().facts(drifted, drifted.address())))
                        .min(GuardMatches.STRICTEST)
                        .ifPresent(lien -> found.add(lost(drifted, lien)));
            }
        }
        return found;
    }

    /** The guards that the action needs a lift of, at its own address and at others of the same resource. */
    static Stream<GuardMatches.Lien> applying(CheckInput seen, ClassifiedChange one, GuardMatches liens) {
        return Stream.concat(
                harm(one).isEmpty() || isHarmless(seen, one, liens) ? Stream.empty() : liens.on(one),
                harmToTheResource(one).stream().flatMap(harm -> liens.elsewhere(one)));
    }

    private static boolean isHarmless(CheckInput seen, ClassifiedChange one, GuardMatches liens) {
        if (!seen.terms().maintenance()) {
            return false;
        }
        if (one.role() instanceof TemplateRole.Upload) {
            return true;
        }
        Set<LiftScope.Kind> effects = new LiftMatches(seen, one).effects();
        return (effects.equals(Set.of(LiftScope.Kind.MOVE))
                        || (effects.equals(Set.of(LiftScope.Kind.IMPORT)) && Adopts.changesNothing(one)))
                && liens.staysGuarded(one);
    }

    private static Finding finding(CheckInput seen, ClassifiedChange one, String harm, GuardMatches.Lien lien) {
        String address = one.action().address();
        boolean here = lien.address().equals(one.action().previousAddress().orElse(address));
        String as = here
                ? ""
                : ", because it covers " + lien.address() + ": " + (lien.sure() ? "it is" : "it may be")
                        + " the same resource";
        String saw = "the plan would " + harm + "; the guard '" + lien.guard().name() + "' "
                + (here ? "covers it" : "applies too" + as) + ".";
        if (lien.lifted().isPresent()) {
            return RULE.ask(Tier.CRITICAL)
                    .at(one.action())
                    .saw(saw + " People lifted it for " + lien.address() + " on "
                            + LocalDate.ofInstant(lien.lifted().get().since(), ZoneOffset.UTC)
                            + ", before this change was opened.")
                    .approvers(
                            "Check that this is still the resource that the lift was meant for, and that nothing else uses it.");
        }
        if (!lien.sure()) {
            return RULE.ask(Tier.CRITICAL)
                    .at(one.action())
                    .saw(saw + " Both have the same id; neither names an account or region.")
                    .approvers("Compare the two resources: if they are the same, reject this change.");
        }
        if (seen.terms().maintenance()) {
            return RULE.refuse(Tier.CRITICAL)
                    .at(one.action())
                    .saw(saw)
                    .requester("If this is not intended, revert the edit.", LiftRequests.advice(seen));
        }
        return RULE.refuse(Tier.CRITICAL)
                .at(one.action())
                .saw(saw)
                .requester(
                        "Leave this resource as it is: revert the edit, or create the new resource under another address.",
                        "If the edit is intended, ask the platform team to lift the guard" + howToLift(one, lien),
                        "After a lift, " + seen.background().requested().planAgain()
                                + ": the lift applies only to changes opened after it.");
    }

    private static String howToLift(ClassifiedChange one, GuardMatches.Lien lien) {
        return CommandText.lift(lien.guard().name(), lien.address())
                .map(command -> ": `" + command + (one.action().effect().isLoss() ? "" : " --no-backup") + "`")
                .orElse(" for this resource; see `holdpoint guard lift --help`.");
    }

    /** Another account or region looks like this, and so does a loss that happened outside: people can tell. */
    private static Finding lost(PlannedAction drifted, GuardMatches.Lien lien) {
        return RULE.ask(Tier.CRITICAL)
                .at(drifted)
                .saw("the refresh did not find it, and the apply removes it from the state. The guard '"
                        + lien.guard().name() + "' covers it.")
                .approvers(
                        "Check whether it still exists. If it does, this plan uses the wrong account, region or cluster: reject it.",
                        "If it is gone, find out who deleted it before you approve.");
    }

    private static Optional<String> harm(ClassifiedChange one) {
        if (one.action().effect() == Effect.FORGET) {
            return Optional.of(
                    "remove it from " + (one.member().isPresent() ? "its CloudFormation stack" : "the state"));
        }
        return harmToTheResource(one)
                .or(() -> one.action().moves() ? Optional.of("move it to another address") : Optional.empty());
    }

    /** What would be felt by whoever uses the thing, under whatever address it is done. */
    private static Optional<String> harmToTheResource(ClassifiedChange one) {
        PlannedAction action = one.action();
        if (action.effect() == Effect.DEPOSED_DELETE) {
            return Optional.of("delete a deposed copy of it");
        }
        if (action.effect().isLoss() && action.effect() != Effect.FORGET && (!one.renewed() || one.renamed())) {
            return Optional.of(action.effect().word() + " it");
        }
        Optional<String> unpredictable = one.stack().flatMap(TemplateRole.Stack::unpredictable);
        if (unpredictable.isPresent()) {
            return unpredictable;
        }
        if (action.importing()) {
            return Optional.of("import it");
        }
        List<LoweredProtection> lowered = LoweredProtection.in(one);
        if (lowered.stream().anyMatch(LoweredProtection::ofContents)) {
            return Optional.of("delete some of its data");
        }
        return lowered.isEmpty() ? Optional.empty() : Optional.of("weaken one of its protections");
    }
}
