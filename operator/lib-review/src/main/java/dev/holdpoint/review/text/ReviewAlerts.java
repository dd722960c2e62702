package dev.holdpoint.review.text;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.review.RuleBook;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The coloured boxes at the top of a review, for a reader who reads nothing else. The sections below omit what these show. */
final class ReviewAlerts {
    private static final int MOST_ITEMS = 3;
    private static final int MOST_RESOURCES = 12;
    private static final int MOST_FINDINGS = 4;

    /** Characters after which a box names no further resource. */
    private static final int FULL_BOX = 2_500;

    private final LostResources lost;
    private final List<Finding> dangers;
    private final Set<Finding> shownFindings = new HashSet<>();
    private final List<ClassifiedChange> shownResources = new ArrayList<>();
    private final String markdown;

    /** @param dangers the findings that refuse the plan or require approval, the worst first */
    ReviewAlerts(LostResources lost, List<Finding> dangers) {
        this.lost = lost;
        Map<Boolean, List<Finding>> undoing =
                dangers.stream().collect(Collectors.partitioningBy(it -> RuleBook.undoesWork(it.rule())));
        this.dangers = undoing.get(false);
        String losses = losses(
                        "CAUTION",
                        "**Destroys data, keys or secrets.** Applying again does not restore them.",
                        lost.destroyed())
                + losses(
                        "WARNING",
                        "**Stops managing data, keys or secrets.** Later plans and guards no longer cover these resources.",
                        lost.forgotten());
        boolean refused = dangers.stream().anyMatch(finding -> finding.severity() == Severity.REFUSE);
        this.markdown = undone(undoing.get(true))
                + (!losses.isEmpty() || refused || this.dangers.isEmpty() ? losses : warning());
    }

    private String undone(List<Finding> findings) {
        List<EqualFindings> all = EqualFindings.in(findings);
        return all.isEmpty()
                ? ""
                : box(
                        "WARNING",
                        "**Undoes changes made outside Holdpoint.**\n"
                                + list(all, Math.min(all.size(), MOST_FINDINGS)));
    }

    String markdown() {
        return markdown;
    }

    boolean shows(Finding finding) {
        return shownFindings.contains(finding);
    }

    boolean shows(ClassifiedChange resource) {
        return shownResources.stream().anyMatch(shown -> shown.action().equals(resource.action()));
    }

    private String losses(String kind, String title, List<ClassifiedChange> resources) {
        List<ClassifiedChange> stateful =
                resources.stream().filter(one -> one.facts().holds().stateful()).toList();
        if (stateful.isEmpty()) {
            return "";
        }
        // Each resource with its findings, so that its address is not repeated for each. Those with equal ones share an
        // item.
        Map<List<String>, List<ClassifiedChange>> items = new LinkedHashMap<>();
        int named = 0;
        int length = 0;
        while (named < Math.min(MOST_RESOURCES, stateful.size()) && length < FULL_BOX) {
            ClassifiedChange one = stateful.get(named);
            List<Finding> findings = findings(one);
            List<String> sentences = sentences(one, findings);
            if (!items.containsKey(sentences) && items.size() == MOST_ITEMS) {
                break;
            }
            length += lost.label(one).length()
                    + (items.containsKey(sentences)
                            ? 0
                            : String.join("", sentences).length());
            items.computeIfAbsent(sentences, any -> new ArrayList<>()).add(one);
            shownFindings.addAll(findings);
            shownResources.add(one);
            named++;
        }
        StringBuilder text = new StringBuilder(title + "\n");
        items.forEach((sentences, same) -> text.append(item(same, sentences)));
        int more = stateful.size() - named;
        return box(kind, text + (more > 0 ? "- and " + more + " more below\n" : ""));
    }

    private List<Finding> findings(ClassifiedChange one) {
        String address = lost.address(one);
        return dangers.stream()
                .filter(finding -> finding.address().equals(address) && !shows(finding))
                .limit(MOST_FINDINGS)
                .toList();
    }

    private List<String> sentences(ClassifiedChange one, List<Finding> findings) {
        List<String> sentences = new ArrayList<>();
        if (findings.stream().noneMatch(finding -> lost.tellsFate(finding, one))) {
            sentences.add(lost.fate(one));
        }
        findings.forEach(
                finding -> sentences.add(FindingList.sentence(finding, finding.severity() == Severity.REFUSE)));
        return sentences;
    }

    private String item(List<ClassifiedChange> resources, List<String> sentences) {
        return "- " + resources.stream().map(lost::label).collect(Collectors.joining(", "))
                + (resources.size() == 1 ? ":" : ", each:")
                + (sentences.size() == 1
                        ? " " + sentences.getFirst()
                        : sentences.stream()
                                .map(sentence -> "\n  - " + sentence)
                                .collect(Collectors.joining()))
                + "\n";
    }

    /** A long list is easier to read under headings, so the box then has only the worst finding. */
    private String warning() {
        List<EqualFindings> all = EqualFindings.in(dangers);
        String list = list(all, all.size() <= MOST_FINDINGS ? all.size() : 1);
        return box("WARNING", dangers.size() == 1 ? FindingList.line(dangers.getFirst()) : list);
    }

    /** Lists the first groups, and notes their findings as shown. */
    private String list(List<EqualFindings> all, int count) {
        List<EqualFindings> shown = all.subList(0, count);
        for (EqualFindings group : shown) {
            Set<String> named = new HashSet<>(group.addresses().subList(0, ItemList.fitting(group.addresses())));
            group.findings().stream().filter(it -> named.contains(it.address())).forEach(shownFindings::add);
        }
        int more = all.size() - count;
        return FindingList.items(shown).withoutContinued() + (more > 0 ? "- and " + more + " more below\n" : "");
    }

    private static String box(String kind, String text) {
        return "\n> [!" + kind + "]\n"
                + text.lines().map(line -> "> " + line + "\n").collect(Collectors.joining());
    }
}
