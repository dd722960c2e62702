package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PreviousRound;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.text.PlanComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Writes {@code status.previousRound}: the round that ended when a new one begins, and the differences once that has a plan. */
final class PreviousRounds {
    private static final int MAX_DIFFERENCES = 20;

    private PreviousRounds() {}

    /** Call this while the status still describes the round that ends. */
    static void roundEnds(ChangeStatus status, String reason) {
        if (status.previousRound == null || isReviewed(status)) {
            status.previousRound = latest(status);
        }
        status.previousRound.reason = PlanReport.cut(reason);
        status.previousRound.differences = null;
    }

    /** A revised proposal and a push to an ordinary pull request each make a new change, which is a new round to its reviewers. */
    static void supersedes(ChangeStatus status, InfrastructureChange older) {
        ChangeStatus before = older.getStatus();
        if (before == null || before.round == null) {
            return;
        }
        // Reviewers have not read a draft, so they compare with the round before it.
        boolean draft = CommonFactsObserver.draft(older) != DraftState.NONE;
        PreviousRound previous =
                !draft && (isReviewed(before) || before.previousRound == null) ? latest(before) : before.previousRound;
        if (previous != null && (previous.head != null || previous.findings != null)) {
            previous.change = Objects.requireNonNullElse(
                    previous.change, older.getMetadata().getName());
            previous.reason = "this change supersedes " + older.getMetadata().getName();
            previous.differences = null;
            status.previousRound = previous;
        }
    }

    /** Whether the current round has a plan or, if no round had one, was refused. */
    private static boolean isReviewed(ChangeStatus status) {
        if (status.plan != null) {
            return status.plan.round.equals(status.round);
        }
        return status.findings != null && (status.previousRound == null || status.previousRound.head == null);
    }

    private static PreviousRound latest(ChangeStatus status) {
        PreviousRound previous = new PreviousRound();
        previous.round = status.round;
        if (status.plan != null) {
            previous.round = status.plan.round;
            previous.head = status.plan.head;
            previous.tier = status.plan.tier;
        }
        // A full list may have been cut.
        if (isReviewed(status) && status.findings != null && status.findings.size() < PlanReport.MAX_FINDINGS) {
            previous.findings = status.findings.stream()
                    .filter(finding -> !Severity.NOTE.word().equals(finding.severity))
                    .map(PreviousRounds::name)
                    .distinct()
                    .toList();
        }
        return previous;
    }

    private static String name(FindingStatus finding) {
        return name(finding.rule, Objects.requireNonNullElse(finding.address, ""));
    }

    private static String name(String rule, String address) {
        return address.isEmpty() ? rule : rule + " " + address;
    }

    /** Compares the plan that is being published with the earlier one. */
    static void compare(ChangeStatus status, ChangeContext context, Preview preview) {
        PreviousRound previous = status.previousRound;
        if (previous == null) {
            return;
        }
        List<String> all = new ArrayList<>();
        TierName tier = Phases.tier(preview.template().tier());
        if (previous.tier != null && previous.tier != tier) {
            all.add("The tier is " + word(tier) + " instead of " + word(previous.tier) + ".");
        }
        all.addAll(resources(previous, context, preview));
        all.addAll(findings(previous, preview));
        List<String> shown = new ArrayList<>(
                all.stream().limit(MAX_DIFFERENCES).map(PlanReport::cut).toList());
        if (all.size() > shown.size()) {
            shown.add((all.size() - shown.size()) + " more differences are not shown.");
        }
        previous.differences = shown;
    }

    /** No branch has the earlier preview any more, so it is lost when the operator restarts. */
    private static List<String> resources(PreviousRound previous, ChangeContext context, Preview preview) {
        if (previous.head == null) {
            return List.of("That round had no plan.");
        }
        String folder = previous.change == null
                ? context.id().folder()
                : new ChangeId(context.id().namespace(), previous.change).folder();
        return Optional.of(previous.head)
                .filter(head -> context.repository().contains(head, head))
                .flatMap(head -> context.repository().file(head, folder + "plan.json"))
                .flatMap(earlier ->
                        PlanComparison.between(earlier, preview.derived().planJson()))
                .map(differences -> differences.isEmpty()
                        ? List.of(
                                "The planned changes are the same, apart from output values and any values that the review masks or shortens.")
                        : differences)
                .orElse(List.of("The earlier plan is no longer available, so its resources are not compared."));
    }

    private static List<String> findings(PreviousRound previous, Preview preview) {
        if (previous.findings == null) {
            return previous.head == null ? List.of() : List.of("The findings are not compared.");
        }
        List<String> now = preview.derived().verdict().findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .map(finding -> name(finding.rule(), PlanReport.cut(finding.address())))
                .distinct()
                .toList();
        List<String> sentences = new ArrayList<>();
        now.stream()
                .filter(finding -> !previous.findings.contains(finding))
                .forEach(finding -> sentences.add("New finding: " + code(finding) + "."));
        previous.findings.stream()
                .filter(finding -> !now.contains(finding))
                .forEach(finding -> sentences.add("No longer found: " + code(finding) + "."));
        return sentences;
    }

    private static String code(String text) {
        return "`" + text.replace('`', '\'') + "`";
    }

    private static String word(TierName tier) {
        return tier.name().toLowerCase(Locale.ROOT);
    }
}
