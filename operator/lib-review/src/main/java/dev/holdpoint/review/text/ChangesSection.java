package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The review's {@code diff} block: resources in falling order of risk, then outputs, then the collapsed attributes. */
final class ChangesSection {
    static final String HEADING = "\n### Changes\n";

    /** Kept free for the heading, the fences and the counts of what is not shown. */
    private static final int FRAME = 500;

    private static final int MOST_OUTPUTS = 15;

    private ChangesSection() {}

    /** @param room characters that the section may take */
    static String of(ReviewModel model, int room) {
        Set<String> flagged =
                model.verdict().findings().stream().map(Finding::address).collect(Collectors.toSet());
        List<ClassifiedChange> resources = byRisk(model, flagged);
        String outputs = outputs(model, room / 4);
        int left = room - FRAME - outputs.length();
        List<String> shown = new ArrayList<>();
        List<String> collapsed = new ArrayList<>();
        for (ClassifiedChange one : resources) {
            ResourceDiff diff = ResourceDiff.of(one, isFlagged(one, flagged, model), model);
            if (diff.shown().length() >= left) {
                break;
            }
            left -= diff.shown().length() + 1;
            shown.add(diff.shown());
            if (!diff.collapsed().isEmpty()) {
                collapsed.add(diff.collapsed());
            }
        }
        String more =
                shown.size() < resources.size() ? LimitedPage.shownOf(shown.size(), resources.size(), "resources") : "";
        if (!outputs.isEmpty()) {
            shown.add(outputs);
        }
        return resources.isEmpty() && shown.isEmpty() ? "" : HEADING + fence(shown) + more + details(collapsed, left);
    }

    private static List<ClassifiedChange> byRisk(ReviewModel model, Set<String> flagged) {
        return model.seen().classified().stream()
                .sorted(Comparator.comparing((ClassifiedChange one) -> !isFlagged(one, flagged, model))
                        .thenComparingInt(one -> one.lost() ? 0 : one.judgedAs() == Effect.CREATE ? 2 : 1)
                        .thenComparing(one -> one.facts().holds())
                        .thenComparing(one -> one.action().address()))
                .toList();
    }

    private static boolean isFlagged(ClassifiedChange one, Set<String> flagged, ReviewModel model) {
        return flagged.contains(model.redactor().address(one.action().address()));
    }

    private static String outputs(ReviewModel model, int room) {
        List<OutputChange> outputs = model.plan().outputs();
        StringBuilder out = new StringBuilder();
        int count = 0;
        for (; count < Math.min(MOST_OUTPUTS, outputs.size()) && out.length() < room; count++) {
            String name = MarkdownText.line(
                    model.redactor().ownSentence(outputs.get(count).name()));
            out.append(ResourceDiff.sign(outputs.get(count).effect()))
                    .append(" output \"")
                    .append(Excerpt.marked(name, 100))
                    .append("\"\n");
        }
        if (count < outputs.size()) {
            out.append("  # (").append(outputs.size() - count).append(" more in plan.json)\n");
        }
        return outputs.isEmpty() ? "" : "  # Changes to outputs (values are never shown)\n" + out;
    }

    private static String details(List<String> collapsed, int room) {
        List<String> fitting = new ArrayList<>();
        int left = room;
        for (String resource : collapsed) {
            left -= resource.length() + 1;
            if (left >= 0) {
                fitting.add(resource);
            }
        }
        String more = fitting.size() < collapsed.size()
                ? LimitedPage.shownOf(fitting.size(), collapsed.size(), "resources")
                : "";
        return collapsed.isEmpty() ? "" : LimitedPage.details("Other attributes", fence(fitting) + more);
    }

    private static String fence(List<String> parts) {
        return parts.isEmpty() ? "" : "\n```diff\n" + String.join("\n", parts) + "```\n";
    }
}
