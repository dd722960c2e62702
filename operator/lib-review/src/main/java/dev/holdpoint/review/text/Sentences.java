package dev.holdpoint.review.text;

import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.EffectCounts;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Sentences that the page and the terminal share. */
public final class Sentences {
    private static final String DRAFT = "Draft: ";

    private Sentences() {}

    /** Whether a {@code REVIEW.md} has the headline of a draft. */
    public static boolean isOfDraft(byte[] review) {
        return new String(review, StandardCharsets.UTF_8).startsWith("## " + DRAFT);
    }

    /** The first line: the verdict, and whether the stack is disposable. */
    public static String headline(ReviewModel model) {
        return (model.advice() || model.draft() ? advice(model) : verdict(model))
                + model.seen()
                        .terms()
                        .disposable()
                        .map(until -> " This stack is disposable until " + until + ".")
                        .orElse("");
    }

    private static String advice(ReviewModel model) {
        int required = model.quorum().required();
        return (model.draft() ? DRAFT : "Advice: ") + "this plan would "
                + (model.verdict() instanceof Verdict.Refused
                        ? "be refused."
                        : "need "
                                + (required == 0
                                        ? "no approval"
                                        : required == 1 ? "one approval" : required + " approvals")
                                + " (tier " + word(model.verdict().tier().name()) + ").");
    }

    private static String verdict(ReviewModel model) {
        if (model.standing().isPresent()) {
            SignedAutoApprovalRule rule = model.standing().get();
            return "No approval needed: " + MarkdownText.line(rule.cover().words()) + ", covers this plan. "
                    + String.join(" and ", rule.signers()) + " signed it; it is valid until "
                    + rule.cover().until() + ".";
        }
        Quorum quorum = model.quorum();
        String tier = " (tier " + word(model.verdict().tier().name()) + ")";
        return switch (model.verdict()) {
            case Verdict.Refused refused -> "Refused: this plan cannot be approved.";
            case Verdict.Humans humans when quorum.required() == 0 -> "No approval needed" + tier + ".";
            case Verdict.Humans humans ->
                (quorum.required() == 1 ? "One person" : quorum.required() + " people") + " must approve this plan"
                        + tier + (quorum.hardwareTouch() ? ", one with a security key's touch and PIN." : ".");
        };
    }

    /** Terraform's summary line, where a replacement counts as an add and a destroy; empty if no plan could be read. */
    public static Optional<String> summary(Plan plan) {
        if (plan.engine().format().isEmpty()) {
            return Optional.empty();
        }
        if (plan.effective().isEmpty() && plan.outputs().isEmpty()) {
            return Optional.of("No changes.");
        }
        EffectCounts counts = EffectCounts.of(plan);
        List<String> parts = new ArrayList<>();
        part(parts, counts.imported(), "to import");
        parts.add((counts.create() + counts.replace()) + " to add");
        parts.add(counts.update() + " to change");
        parts.add((counts.delete() + counts.replace()) + " to destroy");
        part(parts, counts.forget(), "to forget");
        part(parts, counts.moved(), "to move");
        part(parts, count(plan, Effect.RUN), "to invoke");
        part(parts, count(plan, Effect.UNKNOWN), "with an unknown action");
        return Optional.of("Plan: " + String.join(", ", parts) + "."
                + (plan.effective().isEmpty() ? " Only outputs change." : ""));
    }

    private static long count(Plan plan, Effect effect) {
        return plan.actions().stream()
                .filter(action -> action.effect() == effect)
                .count();
    }

    private static void part(List<String> parts, long n, String what) {
        if (n > 0) {
            parts.add(n + " " + what);
        }
    }

    /** One line for all skipped checks; empty if there are none. */
    public static Optional<String> notChecked(Verdict verdict) {
        List<String> skipped = verdict.findings().stream()
                .flatMap(finding -> finding.notChecked().stream())
                .distinct()
                .toList();
        return skipped.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.NOT_CHECKED + String.join("; ", skipped) + ".");
    }

    /** Where a finding points: address, effect and type; empty when the plan as a whole is meant. */
    public static String where(Finding finding) {
        if (finding.address().isEmpty()) {
            return "";
        }
        return finding.address() + (finding.effect().isEmpty() ? "" : " (" + finding.effect() + ")");
    }

    /** One line of text of others; what cannot be seen is written out. */
    public static String visible(String text) {
        return MarkdownText.line(text);
    }

    /** An enum's name as a word. */
    public static String word(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
