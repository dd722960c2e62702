package dev.holdpoint.review.text;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.review.RuleBook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code REVIEW.md}, which is also the pull request comment. Deterministic and at most {@link #LIMIT} characters. It states each
 * finding once, in the order verdict, summary, dangers, diff, notes. No untrusted text starts a line, so {@link ReviewParts} can
 * split the text at our own words.
 */
public final class Review {
    /** Characters that a GitHub comment may have. */
    public static final int LIMIT = 65_536;

    /** Characters of a section's full lines; further entries are only named. */
    private static final int FULL_LINES = 9_000;

    /** Characters that each section gets, however long the sections before it are. */
    private static final int LEAST = 6_000;

    /** Characters of a diff after which nobody would see the notes, and a comment may lose them. */
    private static final int LONG_DIFF = 5_000;

    private static final int ADVICE = 5_000;
    private static final int GUARD_NOTES = 4_000;

    /** Kept free for headings and for "N of M shown". */
    private static final int HEADINGS = 2_000;

    private static final Pattern DIFF = Pattern.compile("(?ms)^```diff\n(.*?)^```$");

    static final String NOTES = "Notes";

    private static final String ONLY_ADVICE =
            "\nThis stack only observes. Nothing can be approved here, and Holdpoint blocks, applies and merges nothing. Merge and apply as usual.\n";

    private final ReviewModel model;
    private final LostResources lost;
    private final List<Finding> refusals;
    private final List<Finding> asking;
    private final ReviewAlerts alerts;
    private final LimitedPage page = new LimitedPage(LIMIT);

    /** Characters of the parts that are written first and added later, so that no long list can push them out. */
    private int reserved = HEADINGS;

    /**
     * A list under a heading.
     *
     * @param names a short form of each line
     */
    private record Section(String title, List<String> lines, List<String> names) {
        static Section of(String title, List<Finding> findings) {
            return of(title, FindingList.items(EqualFindings.in(findings)));
        }

        static Section of(String title, ItemList items) {
            return new Section(title, items.lines(), items.names());
        }

        int lengthUpTo(int most) {
            int length = 0;
            for (int i = 0; i < lines.size() && length < most; i++) {
                length += lines.get(i).length();
            }
            return Math.min(length, most);
        }

        void addTo(LimitedPage page, int room) {
            if (!lines.isEmpty()) {
                page.add("\n### " + title + "\n\n").items(lines, names, FULL_LINES, room, "entries");
            }
        }
    }

    private Review(ReviewModel model) {
        this.model = model;
        this.lost = new LostResources(model);
        this.refusals = findings(Severity.REFUSE).toList();
        this.asking = findings(Severity.ASK)
                .filter(it -> RuleBook.group(it.rule()) != Rule.Group.LOST_RESOURCES)
                .toList();
        this.alerts = new ReviewAlerts(lost, concat(refusals, asking));
    }

    /** The whole review. */
    public static String of(ReviewModel model) {
        return published(model).markdown();
    }

    /** @param completeDiff the {@link CompleteDiff}, if the review links to it */
    public record Published(String markdown, Optional<byte[]> completeDiff) {}

    /** The review, with the file that must be published beside it. */
    public static Published published(ReviewModel model) {
        return new Review(model).write();
    }

    /** The contents of a review's diff blocks. */
    public static String diffIn(String review) {
        return DIFF.matcher(review).results().map(block -> block.group(1)).collect(Collectors.joining());
    }

    private Published write() {
        String graph = Graph.of(model)
                .map(it -> LimitedPage.details("Dependency graph", "\n" + it))
                .orElse("");
        String closing = ReviewClosing.of(model);
        // Nobody decides on a refused plan, so the advice on its other findings can wait.
        String why = refusals.isEmpty() ? collapsedAdvice(asking) : "";
        Map<Boolean, List<Finding>> undoing =
                asking.stream().collect(Collectors.partitioningBy(it -> RuleBook.undoesWork(it.rule())));
        String remedies = refusals.isEmpty() ? "" : "\n### What to do\n" + advice(concat(undoing.get(true), refusals));
        String noteAdvice = collapsedAdvice(refusals.isEmpty() ? noted() : concat(undoing.get(false), noted()));
        reserved += graph.length() + closing.length() + why.length() + remedies.length() + noteAdvice.length();
        head();
        List<Section> sections = concat(dangerSections(), List.of(notes()));
        for (int i = 0; i < sections.size() - 1; i++) {
            sections.get(i).addTo(page, room(sections.subList(i + 1, sections.size())));
        }
        LimitedPage list = new LimitedPage(LIMIT);
        sections.getLast().addTo(list, free());
        reserved += list.toString().length();
        String notes = remedies + list + noteAdvice;
        ChangesSection changes = ChangesSection.of(model, free() + HEADINGS / 2);
        String diff = changes.markdown() + graph;
        page.add(why)
                .add(diff.length() > LONG_DIFF ? notes + diff : diff + notes)
                .add(closing);
        return new Published(page.toString(), changes.complete());
    }

    private void head() {
        page.add("## " + MarkdownText.words(Sentences.headline(model), 1_000) + "\n\n");
        Sentences.summary(model.seen().predicted())
                .map(summary -> model.seen().onlyRefreshes()
                        ? "Refresh only: the state accepts the changes made outside Holdpoint."
                        : summary)
                .ifPresent(summary -> page.add("**" + summary + "**\n\n"));
        page.add(MarkdownText.words(model.place().strip(), 300));
        model.subject()
                .ifPresent(subject -> page.add(
                        " Change " + MarkdownText.code(subject.id().toString()) + ", round " + subject.round() + "."));
        page.add("\n").add(model.advice() ? ONLY_ADVICE : "").add(alerts.markdown());
        // At the top, because people approve without scrolling.
        List<String> confirm = ReviewClosing.canBeApproved(model) ? DataLoss.toConfirm(model) : List.of();
        page.add(confirm.isEmpty() ? "" : "\n" + DataLoss.request(confirm));
        TemplateText.notes(model.seen()).forEach(note -> page.add(LimitedPage.note(note)));
        page.items(model.unmatchedGuards().stream().map(LimitedPage::note).toList(), GUARD_NOTES, "notes");
    }

    /** Everything dangerous that the alerts have no room for. */
    private List<Section> dangerSections() {
        List<Finding> refusing =
                refusals.stream().filter(it -> !alerts.shows(it)).toList();
        List<Finding> left =
                new ArrayList<>(asking.stream().filter(it -> !alerts.shows(it)).toList());
        Section destroyed = losses("Destroyed or replaced", lost.destroyed(), refusing, left);
        Section forgotten = losses("Removed from the state, not destroyed", lost.forgotten(), refusing, left);
        return Stream.of(
                        Section.of(
                                refusing.size() == refusals.size()
                                        ? "Why this plan is refused"
                                        : "More reasons for the refusal",
                                refusing),
                        take("Undoes changes made outside Holdpoint", left, Rule.Group.UNDONE_WORK),
                        destroyed,
                        take("Data or settings removed by an update", left, Rule.Group.REMOVED_CONTENT),
                        take("Weaker protection", left, Rule.Group.WEAKER_PROTECTION),
                        take("Exposure and access", left, Rule.Group.EXPOSURE),
                        Section.of("Needs attention", left),
                        forgotten)
                .filter(section -> !section.lines().isEmpty())
                .toList();
    }

    /**
     * Lists the lost resources that neither an alert nor a refusal describes.
     *
     * @param left the findings that no section has yet; those that this section shows are removed
     */
    private Section losses(String title, List<ClassifiedChange> all, List<Finding> refusing, List<Finding> left) {
        Map<String, List<Finding>> refusalsOn = refusing.stream().collect(Collectors.groupingBy(Finding::address));
        Map<String, List<Finding>> askingOn = left.stream().collect(Collectors.groupingBy(Finding::address));
        Set<Finding> taken = new HashSet<>();
        // By what is said about them: a finding, or else their fate.
        Map<String, List<ClassifiedChange>> groups = new LinkedHashMap<>();
        Map<String, Supplier<String>> sentences = new HashMap<>();
        int listed = 0;
        for (ClassifiedChange one : all) {
            if (alerts.shows(one) || telling(one, refusalsOn).isPresent()) {
                continue;
            }
            Optional<Finding> finding = telling(one, askingOn).filter(taken::add);
            // A fate is short, and each loss gets a line of its own.
            String key = finding.map(Finding::saw).orElse(Integer.toString(listed));
            groups.computeIfAbsent(key, any -> new ArrayList<>()).add(one);
            sentences.putIfAbsent(
                    key,
                    () -> finding.map(it -> FindingList.sentence(it, false)).orElseGet(() -> lost.fate(one)));
            listed++;
        }
        left.removeAll(taken);
        ItemList items = new ItemList();
        groups.forEach((key, resources) -> lost.addTo(items, resources, sentences.get(key)));
        return Section.of(title + (listed == all.size() ? "" : " (besides the above)"), items);
    }

    private Optional<Finding> telling(ClassifiedChange one, Map<String, List<Finding>> byAddress) {
        return byAddress.getOrDefault(lost.address(one), List.of()).stream()
                .filter(finding -> lost.tellsFate(finding, one))
                .findFirst();
    }

    private static Section take(String title, List<Finding> left, Rule.Group group) {
        List<Finding> taken =
                left.stream().filter(it -> RuleBook.group(it.rule()) == group).toList();
        left.removeIf(it -> RuleBook.group(it.rule()) == group);
        return Section.of(title, taken);
    }

    private Section notes() {
        List<String> remarks = Stream.concat(
                        model.remarks().stream().filter(remark -> !SetupLine.shows(remark)),
                        Sentences.notChecked(model.verdict()).stream())
                .map(Review::noteLine)
                .toList();
        ItemList findings = FindingList.items(EqualFindings.in(noted()));
        return new Section(NOTES, concat(remarks, findings.lines()), concat(remarks, findings.names()));
    }

    static String noteLine(String remark) {
        return "- " + LimitedPage.sentence(remark) + "\n";
    }

    private List<Finding> noted() {
        return findings(Severity.NOTE)
                .filter(it -> it.notChecked().isEmpty() && !SetupLine.shows(it))
                .toList();
    }

    private Stream<Finding> findings(Severity severity) {
        return model.verdict().findings().stream()
                .filter(finding -> finding.severity() == severity)
                .distinct();
    }

    private static String collapsedAdvice(List<Finding> findings) {
        return findings.isEmpty() ? "" : LimitedPage.details("Why this matters and what to do", advice(findings));
    }

    private static String advice(List<Finding> findings) {
        return new LimitedPage(ADVICE)
                .items(FindingList.advice(findings), ADVICE, "explanations")
                .toString();
    }

    /** A section gets all the room that later ones do not need, so the diff is cut before any finding is. */
    private int room(List<Section> later) {
        int kept = later.stream().mapToInt(section -> section.lengthUpTo(LEAST)).sum();
        return Math.max(free() / (1 + later.size()), free() - kept);
    }

    private int free() {
        return Math.max(0, page.left() - reserved);
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
