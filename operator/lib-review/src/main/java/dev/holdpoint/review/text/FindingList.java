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

    private FindingList() {}

    static ItemList items(List<EqualFindings> groups) {
        ItemList items = new ItemList();
        for (EqualFindings group : groups) {
            Finding first = group.first();
            List<String> addresses = group.addresses();
            String rule = "(" + MarkdownText.code(first.rule()) + ")";
            if (addresses.size() == 1) {
                items.add(
                        () -> line(first),
                        (first.address().isEmpty() ? "" : MarkdownText.code(first.address()) + " ") + rule);
            } else {
                items.add(
                        first.type().isEmpty() ? "places" : "resources",
                        addresses,
                        new LazyLines<>(addresses, MarkdownText::code),
                        () -> sentence(first, false),
                        " " + rule);
            }
        }
        return items;
    }

    /** The address, what was found, and the rule. */
    static String line(Finding finding) {
        return (finding.address().isEmpty() ? "" : "**" + MarkdownText.code(finding.address()) + "**: ")
                + sentence(finding, false);
    }

    /** @param refusing whether to say that the rule refuses the plan, where no heading does */
    static String sentence(Finding finding, boolean refusing) {
        return MarkdownText.words(finding.saw(), LONGEST_SAW) + (refusing ? " (refused by " : " (")
                + MarkdownText.code(finding.rule()) + ")";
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
