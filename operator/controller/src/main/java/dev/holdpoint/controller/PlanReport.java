package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Counts;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.RefreshMode;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.ShownPlan;
import dev.holdpoint.review.derive.NeededLifts;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.review.text.DiffBlocks;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the plan of a round and its findings into a change's status. */
final class PlanReport {
    static final int MAX_FINDINGS = 50;
    private static final int MAX_TEXT = 500;

    private static final String REQUESTER = "requester";

    private PlanReport() {}

    static void write(ChangeStatus status, ControllerObservation seen) {
        ControllerObservation.Rendered rendered = seen.rendered().orElseThrow();
        Preview preview = rendered.preview();
        RoundSources sources = rendered.sources();
        ApprovalStatement template = preview.template();
        PlanStatus plan = new PlanStatus();
        plan.round = template.round();
        plan.name = sources.plan().getMetadata().getName();
        plan.digest = template.pins().plan().hex();
        plan.review = template.pins().review().hex();
        plan.inputs = template.pins().inputs().hex();
        plan.settings = template.pins().settings().hex();
        plan.head = rendered.previewCommit();
        effects(
                plan,
                status.plan,
                ShownPlan.of(preview.derived().planJson(), preview.derived().review()));
        plan.lineage = sources.plan().getSpec().lineage;
        plan.serial = sources.plan().getSpec().serial;
        // Agents read the status, and the digest of a small state can confirm a guessed password.
        plan.stateDigest = sources.settings().stack().getSpec().secrets == null
                ? sources.plan().getSpec().stateDigest
                : null;
        plan.tier = Phases.tier(template.tier());
        plan.required = preview.derived().asked().required();
        plan.signedTags = preview.derived().asked().signedTags();
        plan.barred = barred(seen);
        // A round's plan is immutable, also if a release without this field reported it.
        plan.uncoveredStacks = status.plan != null && status.plan.round.equals(plan.round)
                ? status.plan.uncoveredStacks
                : uncovered(seen, sources);
        plan.confirm = template.actions().destroys().isEmpty()
                ? null
                : template.actions().destroys();
        plan.lifts = preview.derived().lifts().isEmpty() ? null : NeededLifts.of(preview.derived());
        plan.counts = counts(template.actions());
        plan.publishedAt = RoundDerivation.publishedAt(sources).toString();
        plan.expires = template.expires().toString();
        if (!CommonFactsObserver.isReported(seen.context().orElseThrow().change())
                && seen.snapshot().change().draft() != DraftState.DRAFT) {
            PreviousRounds.compare(status, seen.context().orElseThrow(), preview);
        }
        status.plan = plan;
        status.draft = draft(seen);
        String diff = diff(preview, sources);
        status.diff = diff.isEmpty() ? null : diff;
        status.tier = plan.tier;
        status.summary = summary(sources.change(), template.actions());
        status.approvals = "0/" + plan.required;
        status.findings = findings(preview.derived().verdict().findings());
    }

    /**
     * A round's plan is immutable, so it keeps the digest that an earlier release reported.
     *
     * @param before the plan that was reported last; null if there is none
     */
    static void effects(PlanStatus plan, PlanStatus before, ShownPlan shown) {
        boolean same = before != null && shown.matches(before.effects);
        plan.effects = same && before.round.equals(plan.round) ? before.effects : shown.effects();
        if (before != null) {
            plan.effectsSince = same ? before.effectsSince : plan.round;
        }
    }

    /** A refusal calls no reviewer either, so the status must not show what it read. A draft's review withholds that itself. */
    private static String diff(Preview preview, RoundSources sources) {
        if (preview.derived().verdict() instanceof Verdict.Refused
                && !sources.change().getSpec().stillDraft()
                && !StaticScan.newReads(
                                sources.baseTree(),
                                sources.tree(),
                                sources.settings().stack().getSpec())
                        .isEmpty()) {
            return "  # The diff is only in the review, because the refused plan reads data in a new way.\n";
        }
        return DiffBlocks.ofReview(preview.derived().review(), preview.derived().attachments())
                .within(ChangeStatus.LONGEST_DIFF);
    }

    /** An ordinary pull request's other stacks may still be planned after this one. */
    private static List<String> uncovered(ControllerObservation seen, RoundSources sources) {
        List<String> stacks = ChangeOrigin.of(sources.change()) instanceof ChangeOrigin.PullRequest pull
                        && pull.parent().isEmpty()
                ? List.of()
                : seen.verifiedBranch()
                        .orElseThrow()
                        .shared()
                        .uncovered(seen.context().orElseThrow(), sources.plan());
        return stacks.isEmpty()
                ? null
                : stacks.stream().limit(PlanStatus.MAX_UNCOVERED).toList();
    }

    private static Boolean draft(ControllerObservation seen) {
        return seen.snapshot().change().draft() == DraftState.DRAFT ? true : null;
    }

    /** A refusal: of a verdict with all its findings, or of what made no plan possible. */
    static void refuse(ChangeStatus status, ControllerObservation seen, List<Objection> reasons) {
        if (reasons.isEmpty() && seen.rendered().isPresent()) {
            write(status, seen);
            status.approvals = null;
            return;
        }
        status.draft = draft(seen);
        status.findings =
                reasons.stream().limit(MAX_FINDINGS).map(PlanReport::finding).toList();
    }

    /** Whether a status names exactly these reasons. */
    static boolean says(ChangeStatus status, List<Objection> reasons) {
        return words(Objects.requireNonNullElse(status.findings, List.of()))
                .equals(words(reasons.stream()
                        .limit(MAX_FINDINGS)
                        .map(PlanReport::finding)
                        .toList()));
    }

    private static Set<List<String>> words(List<FindingStatus> findings) {
        return findings.stream()
                .map(it -> Arrays.asList(it.rule, it.address, it.saw))
                .collect(Collectors.toSet());
    }

    private static FindingStatus finding(Objection objection) {
        FindingStatus finding = new FindingStatus();
        finding.rule = objection.rule();
        finding.severity = "refuse";
        finding.address = objection.where().isEmpty() ? null : cut(objection.where());
        finding.saw = cut(objection.saw());
        finding.remedy = objection.remedy().isEmpty() ? null : List.of(cut(objection.remedy()));
        finding.nextActor = REQUESTER;
        return finding;
    }

    private static List<FindingStatus> findings(List<Finding> all) {
        return all.stream().limit(MAX_FINDINGS).map(PlanReport::finding).toList();
    }

    private static FindingStatus finding(Finding found) {
        FindingStatus finding = new FindingStatus();
        finding.rule = found.rule();
        finding.severity = found.severity().word();
        finding.address = found.address().isEmpty() ? null : cut(found.address());
        finding.saw = cut(found.saw());
        finding.remedy = found.remedy().stream().map(PlanReport::cut).limit(8).toList();
        finding.nextActor = found.nextActor();
        return finding;
    }

    private static List<String> barred(ControllerObservation seen) {
        ChangeContext context = seen.context().orElseThrow();
        Origin origin = new Origin(
                context.change().getSpec().requester,
                seen.verifiedBranch().orElseThrow().emails());
        return switch (context.settings().roster().barred(origin)) {
            case Parsed.Ok<Set<String>>(var people) -> people.stream().sorted().toList();
            // Observed before: such a change is refused and gets no plan.
            case Parsed.Bad<Set<String>>(var reason) -> throw new IllegalStateException(reason);
        };
    }

    private static Counts counts(ApprovalStatement.Actions actions) {
        Counts counts = new Counts();
        counts.create = actions.create();
        counts.update = actions.update();
        counts.replace = actions.replace();
        counts.delete = actions.delete();
        counts.forget = actions.forget();
        return counts;
    }

    /** {@code +3 ~1 -0}; a replacement counts on both sides, a forgotten thing as gone. */
    private static String summary(InfrastructureChange change, ApprovalStatement.Actions a) {
        return switch (ChangeOperation.of(change)) {
            case ChangeOperation.Apply() when change.getSpec().refresh == RefreshMode.Only -> "refresh only";
            case ChangeOperation.Apply() ->
                "+" + (a.create() + a.replace()) + " ~" + a.update() + " -" + (a.delete() + a.replace() + a.forget());
            case ChangeOperation.Import(var state) -> "state import";
            case ChangeOperation.Restore(var state, var from) -> "state restore";
        };
    }

    static String cut(String text) {
        return Excerpt.marked(text, MAX_TEXT);
    }
}
