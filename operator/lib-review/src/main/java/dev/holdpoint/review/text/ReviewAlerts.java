package dev.holdpoint.review.text;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The coloured boxes at the top of a review, for a reader who reads nothing else. The sections below omit what these show. */
final class ReviewAlerts {
    private static final int MOST_RESOURCES = 3;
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
        this.dangers = dangers;
        String losses = losses(
                        "CAUTION",
                        "**Destroys data, keys or secrets.** Applying again does not restore them.",
                        lost.destroyed())
                + losses(
                        "WARNING",
                        "**Stops managing data, keys or secrets.** Later plans and guards no longer cover these resources.",
                        lost.forgotten());
        boolean refused = dangers.stream().anyMatch(finding -> finding.severity() == Severity.REFUSE);
        this.markdown = !losses.isEmpty() || refused || dangers.isEmpty() ? losses : warning();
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
        StringBuilder text = new StringBuilder(title + "\n");
        int named = 0;
        while (named < Math.min(MOST_RESOURCES, stateful.size()) && text.length() < FULL_BOX) {
            text.append(resource(stateful.get(named++)));
        }
        int more = stateful.size() - named;
        return box(kind, text + (more > 0 ? "- and " + more + " more below\n" : ""));
    }

    /** The resource with its findings, so that its address is not repeated for each. */
    private String resource(ClassifiedChange one) {
        String address = lost.address(one);
        List<Finding> findings = dangers.stream()
                .filter(finding -> finding.address().equals(address) && !shows(finding))
                .limit(MOST_FINDINGS)
                .toList();
        List<String> sentences = new ArrayList<>();
        if (findings.stream().noneMatch(finding -> lost.tellsFate(finding, one))) {
            sentences.add(lost.fate(one));
        }
        findings.forEach(
                finding -> sentences.add(FindingList.sentence(finding, finding.severity() == Severity.REFUSE)));
        shownFindings.addAll(findings);
        shownResources.add(one);
        return "- " + lost.label(one) + ":"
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
        List<EqualFindings> shown = all.size() <= MOST_FINDINGS ? all : all.subList(0, 1);
        shown.forEach(group -> shownFindings.addAll(group.findings()));
        int more = all.size() - shown.size();
        return box(
                "WARNING",
                dangers.size() == 1
                        ? FindingList.line(dangers.getFirst())
                        : String.join("", FindingList.lines(shown))
                                + (more > 0 ? "- and " + more + " more below\n" : ""));
    }

    private static String box(String kind, String text) {
        return "\n> [!" + kind + "]\n"
                + text.lines().map(line -> "> " + line + "\n").collect(Collectors.joining());
    }
}
