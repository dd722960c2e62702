package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.CloudTarget;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.dataloss.Harm;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Enforces DeletionGuards. */
final class Guarded implements Check {
    static final Rule RULE = new Rule(
            "guarded",
            Rule.Group.ATTENTION,
            "a resource under a DeletionGuard is destroyed, replaced, removed from the state, moved or imported,"
                    + " or loses a protection, a column or a volume; more of its data expires, or is overwritten; the refresh does not find it; or a CloudFormation update has unknown effects. A setting counts for the resource that it configures",
            "refuse; ask, critical, if the guard was lifted for exactly this address before the change was opened, with a backup or the statement that none is needed if data is lost. With `maintenance`, a move within one type and an import that changes nothing need no lift, if the same guards cover the resource afterwards and neither address has a lift",
            "A signed guard protects this resource. Lifting a guard and destroying the resource are always"
                    + " separate steps.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (Guarding guarding : all(seen)) {
            guarding.liens().stream()
                    .sorted(GuardMatches.STRICTEST)
                    .map(lien -> finding(seen, guarding.one(), lien))
                    .min(Comparator.comparing(Finding::severity))
                    .ifPresent(found::add);
        }
        GuardMatches liens = new GuardMatches(seen);
        Set<String> reported = RealityLost.accepted(seen);
        missing(seen)
                .filter(gone -> !isShed(seen, gone.action())
                        && !reported.contains(gone.action().address()))
                .forEach(gone -> liens.onMissing(gone)
                        .min(GuardMatches.STRICTEST)
                        .ifPresent(lien -> found.add(lost(gone.action(), lien))));
        return found;
    }

    /** An action or a missing resource, with the guards that it needs a lift of. */
    record Guarding(ClassifiedChange one, List<GuardMatches.Lien> liens) {}

    static List<Guarding> all(CheckInput seen) {
        GuardMatches liens = new GuardMatches(seen);
        return Stream.concat(
                        seen.classified().stream()
                                .map(one -> new Guarding(
                                        one,
                                        Stream.concat(
                                                        liens.on(one).filter(any -> !isHarmless(seen, one, liens)),
                                                        liens.elsewhere(one))
                                                .toList())),
                        missing(seen)
                                .map(gone -> new Guarding(
                                        gone,
                                        liens.onMissing(gone)
                                                .filter(any -> isShed(seen, gone.action()))
                                                .toList())))
                .filter(it -> !it.liens().isEmpty())
                .toList();
    }

    private static Stream<ClassifiedChange> missing(CheckInput seen) {
        return seen.plan().drift().stream()
                .filter(it -> it.managed() && it.effect() == Effect.DELETE)
                .map(it -> new ClassifiedChange(it, seen.terms().catalog().facts(it, it.address())));
    }

    /** Whether a missing resource may still exist, and leave its guard. {@link RealityLost} judges one that is created again. */
    private static boolean isShed(CheckInput seen, PlannedAction gone) {
        if (seen.onlyRefreshes()) {
            return RealityLost.isGone(gone) && seen.background().editsFiles();
        }
        return RealityLost.isGone(gone)
                && (RepairFindings.mayLookElsewhere(seen)
                        || seen.classified().stream()
                                .noneMatch(it -> it.action().effect() == Effect.CREATE
                                        && it.action().address().equals(gone.address())));
    }

    /** Whether this rule asks for a backup. {@link StatefulDestroy} does so for the resources that it judges. */
    static boolean needsBackup(CheckInput seen, GuardMatches.Lien lien) {
        ClassifiedChange harmed = lien.lifts().one();
        return lien.lifts().harms().stream()
                        .anyMatch(it -> it.losesData()
                                && !(it.kind() == LiftScope.Kind.DESTROY
                                        && harmed.facts().holds().stateful()))
                && seen.disposable(harmed).isEmpty();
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

    private static String saw(GuardMatches.Lien lien) {
        Harm harm = lien.lifts().harms().getFirst();
        String would = "The plan would " + harm.words()
                + (harm.detail().isEmpty() || harm.backup() != Harm.Backup.REQUIRED
                        ? ""
                        : " (" + FindingPhrases.quoted(harm.detail()) + ")")
                + "; the guard '"
                + lien.guard().name() + "' ";
        if (lien.target().orElse(null) instanceof CloudTarget.InGroup) {
            return "Affects " + lien.address() + ". " + would + "covers it.";
        }
        if (lien.target().orElse(null) instanceof CloudTarget.Linked linked) {
            return (linked.name().isPresent()
                            ? (linked.wipes() ? "Affects " : "Configures ")
                            : "`" + linked.link() + "` is known only after apply, so it may "
                                    + (linked.wipes() ? "affect " : "configure "))
                    + lien.address() + ". " + would + "covers it.";
        }
        return would
                + (lien.target().isEmpty()
                        ? "covers it."
                        : "applies too, because it covers " + lien.address() + ": "
                                + (lien.sure() ? "it is" : "it may be") + " the same resource.");
    }

    private static Finding lifted(CheckInput seen, ClassifiedChange one, GuardMatches.Lien lien) {
        String saw = saw(lien) + " People lifted it for " + lien.address() + " on "
                + LocalDate.ofInstant(lien.lifted().orElseThrow().since(), ZoneOffset.UTC)
                + ", before this change was opened.";
        FindingDraft ask = RULE.ask(Tier.CRITICAL).at(one.action());
        String check =
                "Check that this is still the resource that the lift was meant for, and that nothing else uses it.";
        if (!needsBackup(seen, lien) || lien.exemptions().anyMatch(lift -> isInEarlierForm(seen, lien, lift))) {
            return ask.saw(saw).approvers(check);
        }
        ClassifiedChange harmed = lien.lifts().one();
        return KeptCopy.among(lien.exemptions(), seen, harmed)
                .map(copy -> ask.saw(saw + " " + KeptCopy.sentence(copy)).approvers(check))
                .or(() -> WithoutBackup.waived(
                        seen,
                        harmed,
                        lien.exemptions().filter(any -> seen.terms().maintenance()),
                        RULE,
                        one.action(),
                        saw(lien)))
                .orElseGet(
                        () -> refusal(
                                seen,
                                one,
                                lien,
                                saw(lien)
                                        + " Its lift names no tested backup from the last three days that outlives this plan."));
    }

    /** Lifts that were signed before such harms needed a backup keep their meaning. */
    private static boolean isInEarlierForm(CheckInput seen, GuardMatches.Lien lien, GuardExemption lift) {
        return !(seen.terms().edition().includes(Edition.SECOND) && seen.terms().maintenance())
                && lift.waiver().isEmpty()
                && lift.scope().map(it -> it.attributes().isEmpty()).orElse(true)
                && !requiresBackup(seen, lien);
    }

    private static boolean requiresBackup(CheckInput seen, GuardMatches.Lien lien) {
        return lien.lifts().harms().stream()
                .anyMatch(it -> it.backup() == Harm.Backup.REQUIRED
                        || (it.kind() == LiftScope.Kind.DELETE_DATA
                                && it.losesData()
                                && seen.terms().edition().includes(Edition.SECOND)));
    }

    private static Finding finding(CheckInput seen, ClassifiedChange one, GuardMatches.Lien lien) {
        if (lien.lifted().isPresent()) {
            return lifted(seen, one, lien);
        }
        String saw = saw(lien);
        if (!lien.sure()) {
            return RULE.ask(Tier.CRITICAL)
                    .at(one.action())
                    .saw(saw + " Both have the same id; neither names an account or region.")
                    .approvers("Compare the two resources: if they are the same, reject this change.");
        }
        return refusal(seen, one, lien, saw);
    }

    private static String firstStep(ClassifiedChange one, GuardMatches.Lien lien) {
        if (lien.target().orElse(null) instanceof CloudTarget.InGroup) {
            return "Set `deployment_mode` to `Incremental`, or deploy into a resource group of its own.";
        }
        if (lien.target().filter(it -> it.names().isEmpty()).isPresent()) {
            return "If it is meant for a new resource, refer to that resource directly, or create it in an earlier change.";
        }
        return one.action().effect() == Effect.DELETE && lien.lifts().effects().contains(LiftScope.Kind.FORGET)
                ? "If it still exists, correct the provider's account or region. " + RealityLost.REFRESH_FIRST
                : "If this is not intended, revert the edit.";
    }

    private static Finding refusal(CheckInput seen, ClassifiedChange one, GuardMatches.Lien lien, String saw) {
        if (seen.terms().maintenance()) {
            return RULE.refuse(Tier.CRITICAL)
                    .at(one.action())
                    .saw(saw)
                    .requester(firstStep(one, lien), LiftRequests.advice(seen));
        }
        return RULE.refuse(Tier.CRITICAL)
                .at(one.action())
                .saw(saw)
                .requester(
                        "Leave this resource as it is: revert the edit, or create the new resource under another address.",
                        "If the edit is intended, ask the platform team to lift the guard" + howToLift(seen, one, lien),
                        "After a lift, " + seen.background().requested().planAgain()
                                + ": the lift applies only to changes opened after it.");
    }

    private static String howToLift(CheckInput seen, ClassifiedChange one, GuardMatches.Lien lien) {
        return CommandText.lift(lien.guard().name(), lien.address())
                .map(command -> ": `" + command
                        + (one.action().effect() == Effect.FORGET
                                        || lien.lifts().effects().contains(LiftScope.Kind.DESTROY)
                                        || requiresBackup(seen, lien)
                                ? ""
                                : " --no-backup")
                        + "`"
                        + (requiresBackup(seen, lien) && needsBackup(seen, lien)
                                ? ", with a tested backup in `--backup`"
                                : ""))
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
}
