package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.text.NameList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The table of a {@link GroupText}, with one row per stack. A long one is folded below an overview. */
record StackTable(List<GroupText.Section> sections) {
    private static final int OVERVIEW = 3_000;

    /** @param limit the most characters */
    String markdown(int limit) {
        if (sections.size() <= NameList.FEW) {
            return rows(sections);
        }
        List<GroupText.Section> sorted = sections.stream()
                .sorted(Comparator.comparingInt(GroupText.Section::risk)
                        .reversed()
                        .thenComparing(GroupText.Section::changesNothing))
                .toList();
        return MarkdownCut.fit(
                MarkdownCut.fit(overview(sorted), OVERVIEW, "The other stacks are in the next table.")
                        + LimitedPage.details(
                                "All " + sections.size() + " stacks and their reviews", "\n" + rows(sorted)),
                limit,
                "**The table is cut.** `holdpoint approve` shows every review before it signs.");
    }

    private static String overview(List<GroupText.Section> sorted) {
        Map<List<String>, List<String>> alike = sorted.stream()
                .collect(Collectors.groupingBy(
                        it -> List.of(it.state(), tier(it), plan(it)),
                        LinkedHashMap::new,
                        Collectors.mapping(it -> MarkdownText.code(it.member().stack()), Collectors.toList())));
        return "| Stacks | State | Tier | Plan of each |\n|---|---|---|---|\n"
                + alike.entrySet().stream()
                        .map(it -> line(NameList.of(it.getValue()), String.join(" | ", it.getKey())))
                        .collect(Collectors.joining());
    }

    private static String rows(List<GroupText.Section> sections) {
        return "| Stack | State | Tier | Plan | Applied after | Review |\n|---|---|---|---|---|---|\n"
                + sections.stream().map(StackTable::row).collect(Collectors.joining());
    }

    private static String row(GroupText.Section section) {
        return line(
                MarkdownText.code(section.member().stack()),
                section.state()
                        + status(section)
                                .filter(any -> !section.isDeferred())
                                .map(it -> new StateText(it).facts().replace("|", "\\|"))
                                .orElse(""),
                tier(section),
                plan(section),
                NameList.of(section.member().upstreams().stream()
                        .sorted()
                        .map(MarkdownText::code)
                        .toList()),
                section.fullReview().isEmpty() ? "" : PullRequestText.link(section.fullReview()));
    }

    private static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String tier(GroupText.Section section) {
        return status(section)
                .map(it -> it.tier)
                .map(it -> it.name().toLowerCase(Locale.ROOT))
                .orElse("");
    }

    private static String plan(GroupText.Section section) {
        return section.changesNothing()
                ? "No changes"
                : status(section).map(it -> it.summary).map(MarkdownText::cell).orElse("");
    }

    private static Optional<ChangeStatus> status(GroupText.Section section) {
        return section.change().map(InfrastructureChange::getStatus);
    }
}
