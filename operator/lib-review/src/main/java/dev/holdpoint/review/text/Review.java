package dev.holdpoint.review.text;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * {@code REVIEW.md}, which is also the pull request comment. Deterministic and at most {@link #LIMIT} characters. Sections come in
 * falling order of risk, and only their headings start a line with {@code ## } or {@code ### }, so the text can be cut there.
 */
public final class Review {
    /** Characters that a GitHub comment may have. */
    public static final int LIMIT = 65_536;

    /** Characters of a section's full lines; further entries are only named. */
    private static final int FULL_LINES = 9_000;

    /** Characters that each section gets, however long the sections before it are. */
    private static final int LEAST = 6_000;

    private static final int SHORT_LIST = 5;
    private static final int ADVICE = 3_000;
    private static final int REMARKS = 4_000;

    /** Kept free for headings and for "N of M shown". */
    private static final int HEADINGS = 2_000;

    private static final Set<String> WEAKER = Set.of("protection-lowered", "backup-lowered");
    private static final Set<String> EXPOSURE = Set.of(
            "network-exposure", "identity-widened", "plan-role-writes", "secret-published", "provider-retargeted");
    private static final Set<String> CONTENT = Set.of("content-removed", "data-overwritten");

    /** The lists of lost resources say the same as these findings. */
    private static final Set<String> LOSSES = Set.of("destroy", "destroy-of-unknown");

    private final ReviewModel model;
    private final LostResources lost;
    private final LimitedPage page = new LimitedPage(LIMIT);

    /** Written first, so that no long list can push it out. */
    private final String closing;

    /**
     * A list under a heading.
     *
     * @param names a short form of each line
     * @param advice Markdown below the list
     */
    private record Section(String title, List<String> lines, List<String> names, String advice) {
        int length() {
            return lines.stream().mapToInt(String::length).sum() + advice.length();
        }
    }

    private Review(ReviewModel model) {
        this.model = model;
        this.lost = new LostResources(model);
        this.closing = ReviewClosing.of(model);
    }

    /** The whole review. */
    public static String of(ReviewModel model) {
        return new Review(model).write();
    }

    private String write() {
        head();
        List<Finding> asking = findings(Severity.ASK, rule -> !LOSSES.contains(rule));
        boolean alone = alert(asking) && asking.size() == 1;
        if (alone) {
            page.add(collapsedAdvice(asking));
        }
        remarks();
        List<Section> sections = sections(alone);
        for (int i = 0; i < sections.size(); i++) {
            Section section = sections.get(i);
            int room = room(sections.subList(i + 1, sections.size()))
                    - section.advice().length();
            page.add("\n### " + section.title() + "\n\n")
                    .items(section.lines(), section.names(), FULL_LINES, room, "entries")
                    .add(section.advice());
        }
        return page.add(ChangesSection.of(model, free() + HEADINGS / 2))
                .add(closing)
                .toString();
    }

    private void head() {
        page.add("## " + MarkdownText.words(Sentences.headline(model), 1_000) + "\n\n");
        Sentences.summary(model.plan()).ifPresent(summary -> page.add("**" + summary + "**\n\n"));
        page.add(MarkdownText.words(model.place().strip(), 300));
        model.subject()
                .ifPresent(
                        subject -> page.add(" Change " + MarkdownText.code(subject.namespace() + "/" + subject.name())
                                + ", round " + subject.round() + "."));
        page.add("\n");
    }

    /** A coloured box for a reader who reads nothing else; true if it shows the first of these findings. */
    private boolean alert(List<Finding> asking) {
        String losses = lost.alerts();
        page.add(losses);
        if (!losses.isEmpty() || asking.isEmpty() || model.verdict() instanceof Verdict.Refused) {
            return false;
        }
        page.add("\n> [!WARNING]\n> " + FindingList.line(asking.getFirst()) + "\n");
        return true;
    }

    private void remarks() {
        List<String> lines = model.notes().stream()
                .filter(remark -> !(ReviewClosing.canBeApproved(model) && HowToApprove.shows(remark)))
                .map(LimitedPage::note)
                .toList();
        page.items(lines, REMARKS, "notes");
    }

    /** @param shownAbove whether the alert has shown the only finding that requires approval */
    private List<Section> sections(boolean shownAbove) {
        List<Section> sections = new ArrayList<>();
        List<Finding> refusals = findings(Severity.REFUSE, any -> true);
        sections.add(new Section(
                "Why this plan is refused",
                FindingList.lines(refusals),
                FindingList.names(refusals),
                advice(refusals)));
        if (!areAllRefused(lost.destroyed(), refusals)) {
            sections.add(resources("Destroyed or replaced", lost.destroyed()));
        }
        if (!shownAbove) {
            sections.add(section("Data or settings removed by an update", findings(Severity.ASK, CONTENT::contains)));
            sections.add(section("Weaker protection", findings(Severity.ASK, WEAKER::contains)));
            sections.add(section("Exposure and access", findings(Severity.ASK, EXPOSURE::contains)));
            sections.add(section("Needs attention", findings(Severity.ASK, Review::isOther)));
        }
        sections.add(resources("Removed from the state, not destroyed", lost.forgotten()));
        sections.add(section(
                "Notes",
                findings(Severity.NOTE, any -> true).stream()
                        .filter(finding -> finding.notChecked().isEmpty())
                        .toList()));
        sections.removeIf(section -> section.lines().isEmpty());
        return sections;
    }

    /** Whether a short list of refusals already says what happens to each of these resources. */
    private boolean areAllRefused(List<ClassifiedChange> destroyed, List<Finding> refusals) {
        return refusals.size() <= SHORT_LIST
                && destroyed.stream()
                        .map(one -> model.redactor().address(one.action().address()))
                        .allMatch(address -> refusals.stream()
                                .anyMatch(finding -> finding.rule().equals("stateful-destroy")
                                        && finding.address().equals(address)));
    }

    private static boolean isOther(String rule) {
        return !CONTENT.contains(rule) && !WEAKER.contains(rule) && !EXPOSURE.contains(rule) && !LOSSES.contains(rule);
    }

    private List<Finding> findings(Severity severity, Predicate<String> rules) {
        return model.verdict().findings().stream()
                .filter(finding -> finding.severity() == severity && rules.test(finding.rule()))
                .distinct()
                .toList();
    }

    private Section resources(String title, List<ClassifiedChange> resources) {
        return new Section(title, lost.lines(resources), lost.names(resources), "");
    }

    private static Section section(String title, List<Finding> findings) {
        return new Section(title, FindingList.lines(findings), FindingList.names(findings), collapsedAdvice(findings));
    }

    private static String collapsedAdvice(List<Finding> findings) {
        return LimitedPage.details("Why this matters and what to do", advice(findings));
    }

    private static String advice(List<Finding> findings) {
        return new LimitedPage(ADVICE)
                .items(FindingList.advice(findings), ADVICE, "explanations")
                .toString();
    }

    /** A section gets all the room that later ones do not need, so the diff is cut before any finding is. */
    private int room(List<Section> later) {
        int kept = later.stream()
                .mapToInt(section -> Math.min(LEAST, section.length()))
                .sum();
        return Math.max(free() / (1 + later.size()), free() - kept);
    }

    private int free() {
        return Math.max(0, page.left() - closing.length() - HEADINGS);
    }
}
