package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.review.redaction.TemplateNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The review of a draft that reads data in a new way. Nobody watches a draft, so it has addresses, actions and rules, but no value.
 *
 * @param reads why, one sentence each; not empty
 */
public record ValuelessReview(ReviewModel model, List<String> reads) {
    private static final int MOST_RESOURCES = 100;
    private static final int MOST_FINDINGS = 20;
    private static final int LONGEST_LINE = 300;

    /** Its remedy has only the counts to declare. */
    private static final String UNDECLARED = "undeclared-effect";

    /** The verdict, with each rule's fixed explanation in place of what it saw. */
    public Verdict verdict() {
        Map<String, String> addresses = new HashMap<>();
        Set<String> known = known();
        model.seen()
                .predicted()
                .actions()
                .forEach(it -> addresses.put(model.redactor().address(it.address()), address(it.address(), known)));
        List<Finding> findings = model.verdict().findings().stream()
                .filter(it -> it.severity() != Severity.NOTE)
                .map(it -> new Finding(
                        it.rule(),
                        it.severity(),
                        it.tier(),
                        addresses.getOrDefault(it.address(), ""),
                        it.effect(),
                        it.type(),
                        (it.why() + " The details are withheld in this draft.").strip(),
                        it.why(),
                        it.rule().equals(UNDECLARED) ? it.remedy() : List.of(),
                        it.nextActor()))
                .distinct()
                .toList();
        return model.verdict() instanceof Verdict.Refused
                ? new Verdict.Refused(model.verdict().tier(), findings)
                : new Verdict.Humans(model.verdict().tier(), findings);
    }

    private Set<String> known() {
        Set<String> known = new HashSet<>(model.seen().known());
        TemplateNames.deployed(model.seen()).stream()
                .filter(it ->
                        Address.stack(it).filter(model.seen().known()::contains).isPresent())
                .forEach(known::add);
        return known;
    }

    /** A new instance key or logical id may be a value that was read. */
    private String address(String address, Set<String> known) {
        return Excerpt.marked(
                MarkdownText.line(
                        known.contains(address)
                                ? model.redactor().address(address)
                                : TemplateNames.withLogicalId(
                                        Address.withKeys(address, key -> "(withheld)"), id -> "(withheld)")),
                LONGEST_LINE);
    }

    /** {@code REVIEW.md}, with the parts that {@link ReviewParts} expects. */
    public String markdown() {
        return "## " + MarkdownText.words(Sentences.headline(model), LONGEST_LINE) + "\n\n"
                + Sentences.summary(model.seen().predicted())
                        .map(summary -> "**" + summary + "**\n\n")
                        .orElse("")
                + MarkdownText.words(model.place().strip(), LONGEST_LINE) + "\n"
                + findings() + ChangesSection.HEADING + "\n```diff\n" + diff() + "```\n";
    }

    private String findings() {
        List<Finding> all = verdict().findings();
        String lines = all.stream()
                .limit(MOST_FINDINGS)
                .map(it -> "- " + MarkdownText.code(it.rule())
                        + (it.address().isEmpty() ? "" : " " + MarkdownText.code(it.address())) + ": "
                        + MarkdownText.words((it.why() + " " + String.join(" ", it.remedy())).strip(), 2 * LONGEST_LINE)
                        + "\n")
                .collect(Collectors.joining());
        return all.isEmpty()
                ? ""
                : "\n### Findings\n\n" + lines
                        + (all.size() > MOST_FINDINGS ? "- and " + (all.size() - MOST_FINDINGS) + " more\n" : "");
    }

    private String diff() {
        Set<String> known = known();
        List<ClassifiedChange> all = model.seen().classified();
        return "  # Values are withheld until the draft is marked ready, because "
                + Excerpt.marked(MarkdownText.line(model.redactor().ownSentence(reads.getFirst())), LONGEST_LINE)
                + "\n\n"
                // The plan's own order follows the withheld keys.
                + all.stream()
                        .map(one -> "  # " + address(one.action().address(), known) + " "
                                + ResourceHeader.what(one, model) + "\n")
                        .sorted()
                        .limit(MOST_RESOURCES)
                        .collect(Collectors.joining())
                + (all.size() > MOST_RESOURCES ? "  # and " + (all.size() - MOST_RESOURCES) + " more resources\n" : "");
    }
}
