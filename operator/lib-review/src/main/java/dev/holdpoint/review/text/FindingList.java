package dev.holdpoint.review.text;

import dev.holdpoint.core.verdict.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Findings as Markdown: one item for all equal ones, and the advice once for all findings that share it. */
final class FindingList {
    private static final int LONGEST_SAW = 700;
    private static final int LONGEST_STEP = 500;

    /** Characters after which one finding names no further address. */
    private static final int LONGEST_ADDRESSES = 4_000;

    private FindingList() {}

    static List<String> lines(List<EqualFindings> groups) {
        return new LazyLines<>(
                groups,
                group -> group.addresses().size() == 1
                        ? "- " + line(group.first()) + "\n"
                        : several(
                                group.first().type().isEmpty() ? "places" : "resources",
                                sentence(group.first(), false),
                                codes(group)));
    }

    /** The address, what was found, and the rule. */
    static String line(Finding finding) {
        return (finding.address().isEmpty() ? "" : "**" + MarkdownText.code(finding.address()) + "**: ")
                + sentence(finding, false);
    }

    /** A list item with one sentence about several resources, and their labels below it. */
    static String several(String noun, String sentence, List<String> labels) {
        return "- **Each of " + labels.size() + " " + noun + "**: " + sentence + "\n  - " + joined(labels) + "\n";
    }

    private static List<String> codes(EqualFindings group) {
        return new LazyLines<>(group.addresses(), MarkdownText::code);
    }

    static String joined(List<String> labels) {
        StringBuilder text = new StringBuilder(labels.getFirst());
        int named = 1;
        while (named < labels.size() && text.length() < LONGEST_ADDRESSES) {
            text.append(", ").append(labels.get(named++));
        }
        return text + (named < labels.size() ? " and " + (labels.size() - named) + " more" : "");
    }

    /** @param refusing whether to say that the rule refuses the plan, where no heading does */
    static String sentence(Finding finding, boolean refusing) {
        return MarkdownText.words(finding.saw(), LONGEST_SAW) + (refusing ? " (refused by " : " (")
                + MarkdownText.code(finding.rule()) + ")";
    }

    /** Short lines for the findings that have no room for their text. */
    static List<String> names(List<EqualFindings> groups) {
        return groups.stream()
                .map(group -> "- " + (group.first().address().isEmpty() ? "" : joined(codes(group)) + " ") + "("
                        + MarkdownText.code(group.first().rule()) + ")\n")
                .toList();
    }

    /** Why each rule matters and who should do what. */
    static List<String> advice(List<Finding> findings) {
        Map<String, List<Finding>> groups = new LinkedHashMap<>();
        findings.forEach(finding -> groups.computeIfAbsent(
                        finding.rule() + finding.why() + finding.nextActor() + finding.remedy(),
                        any -> new ArrayList<>())
                .add(finding));
        // The address is repeated only to tell apart several pieces of advice of one rule.
        Map<String, Long> perRule = groups.values().stream()
                .collect(Collectors.groupingBy(group -> group.getFirst().rule(), Collectors.counting()));
        // One command may resolve the findings of several rules.
        Map<String, Finding> commands = new HashMap<>();
        groups.values()
                .forEach(group -> group.getFirst().remedy().stream()
                        .filter(step -> step.contains(" guard lift --for "))
                        .forEach(step -> commands.putIfAbsent(step, group.getFirst())));
        return new LazyLines<>(
                List.copyOf(groups.values()),
                group -> advice(
                        group.getFirst(),
                        group.size() == 1 && perRule.get(group.getFirst().rule()) > 1,
                        commands));
    }

    private static String advice(Finding finding, boolean named, Map<String, Finding> commands) {
        StringBuilder out = new StringBuilder("\n**" + MarkdownText.code(finding.rule()) + "**");
        if (named && !finding.address().isEmpty()) {
            out.append(" on ").append(MarkdownText.code(finding.address()));
        }
        out.append(": ")
                .append(MarkdownText.words(finding.why(), LONGEST_STEP))
                .append(" Next steps for the ")
                .append(finding.nextActor().equals("platform") ? "platform team" : finding.nextActor())
                .append(":\n\n");
        int n = 1;
        for (String step : finding.remedy()) {
            out.append(n++)
                    .append(". ")
                    .append(
                            commands.getOrDefault(step, finding).equals(finding)
                                    ? MarkdownText.words(step, LONGEST_STEP)
                                    : "If it is intended, the lift command above covers this too.")
                    .append('\n');
        }
        return out.toString();
    }
}
