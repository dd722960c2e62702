package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.GroupMember.Progress;
import dev.holdpoint.core.text.CommandText;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The comment on a pull request whose stacks are planned together: a table, then a section per stack.
 *
 * @param marker the comment's first line
 * @param followUp how often a part of the pull request was merged before
 * @param commit the pull request's commit that is planned
 */
public record GroupText(String marker, int followUp, String commit, List<Section> sections) {

    /** Kept free for a heading or a marker. */
    private static final int HEADING = 100;

    /**
     * One stack.
     *
     * @param change empty until it is created and has a status
     * @param note a sentence of our own; may be empty
     * @param review REVIEW.md, if this round has one
     * @param fullReview the URL of REVIEW.md
     * @param diff the unified diff of the commit that waits for permission; empty otherwise
     * @param open the round, if it waits for approvals
     */
    public record Section(
            GroupMember member,
            Optional<InfrastructureChange> change,
            String note,
            Optional<String> review,
            String fullReview,
            String diff,
            Optional<CombinedStatement.Section> open) {

        /** Whether its plan is put off until the stacks that it reads are applied. */
        public boolean isDeferred() {
            return member.isDeferred();
        }

        public boolean isStopped() {
            return !isDeferred()
                    && EnumSet.of(Progress.UNPLANNABLE, Progress.FAILED, Progress.STOPPED)
                            .contains(member.progress());
        }

        private String state() {
            if (isDeferred()) {
                return "No plan yet";
            }
            return member.progress() == Progress.APPROVED || member.progress() == Progress.DELAYED
                    ? "Approved"
                    : change.map(it -> new PullRequestText(it).summary()).orElse("Planning");
        }
    }

    /** The comment's first line. A follow-up has a comment of its own, so the record of the applied stacks stays. */
    public static String marker(int followUp) {
        return "<!-- holdpoint:stacks " + followUp + " -->\n";
    }

    /** Takes the place of a comment whose plans are now shown in another one. */
    public static String replaced(String marker) {
        return marker + "**Outdated** · the pull request edits other stacks now, and has another comment for them.\n";
    }

    /** Takes the place of the comment when the previews cannot be pushed. */
    public static String linked(int followUp) {
        return marker(followUp)
                + "Holdpoint cannot push to this branch, so each stack has a pull request of its own. No stack is applied until all are approved.\n";
    }

    /** One reply to a command, from those of each stack. */
    public static String replies(List<String> replies, int limit) {
        return replies.size() == 1
                ? replies.getFirst()
                : MarkdownCut.fit(
                        String.join("\n---\n\n", replies),
                        limit - HEADING,
                        "The other stacks are in Holdpoint's comment.");
    }

    /** The reply to a command that names resources of one stack. */
    public static String noReplace() {
        return "`-replace` names resources of one stack, and this pull request edits several. Replace them in a pull request of its own.\n";
    }

    /** The state in a few words of our own, for the commit status. */
    public String summary() {
        long applied = count(Progress.APPLIED);
        if (applied > 0) {
            return applied == sections.size() ? "Applied" : "Applied " + applied + " of " + sections.size() + " stacks";
        }
        return sections.stream()
                .filter(Section::isStopped)
                .map(Section::state)
                .findFirst()
                .orElseGet(() -> count(Progress.PLANNING) > 0
                        ? "Planning"
                        : count(Progress.UNAPPROVED) > 0
                                ? "Waiting for approval"
                                : count(Progress.APPLYING) > 0 ? "Applying" : "Approved, waiting for the apply");
    }

    private long count(Progress progress) {
        return sections.stream()
                .filter(it -> it.member().progress() == progress)
                .count();
    }

    /** @param limit the most characters */
    public String comment(int limit) {
        String head = marker + "**" + summary() + "** · " + (followUp > 0 ? "follow-up for " : "")
                + sections.size() + (sections.size() == 1 ? " stack" : " stacks") + " at " + commit + "\n\n"
                + table() + next();
        // Short sections leave their room to the long ones.
        IdentityHashMap<Section, String> texts = new IdentityHashMap<>();
        int room = limit - head.length();
        for (Section section : sections.stream()
                .sorted(Comparator.comparing(
                        it -> it.review().map(String::length).orElse(0)))
                .toList()) {
            String text = section(section, room / (sections.size() - texts.size()));
            texts.put(section, text);
            room -= text.length();
        }
        return MarkdownCut.fit(
                head + sections.stream().map(texts::get).collect(Collectors.joining()),
                limit,
                "**The comment is too long. Read each stack's `REVIEW.md` in the pull request's files before you approve.**");
    }

    private String table() {
        StringBuilder table =
                new StringBuilder("| Stack | State | Tier | Plan | Applied after |\n|---|---|---|---|---|\n");
        for (Section section : sections) {
            Optional<ChangeStatus> status = section.change().map(InfrastructureChange::getStatus);
            table.append("| " + MarkdownText.code(section.member().stack()) + " | " + section.state() + " | "
                    + status.map(it -> it.tier)
                            .map(tier -> tier.name().toLowerCase(Locale.ROOT))
                            .orElse("")
                    + " | "
                    + status.map(it -> it.summary).map(MarkdownText::cell).orElse("") + " | "
                    + section.member().upstreams().stream()
                            .sorted()
                            .map(MarkdownText::code)
                            .collect(Collectors.joining(", "))
                    + " |\n");
        }
        return table.toString();
    }

    private String next() {
        if (count(Progress.APPLIED) > 0) {
            return count(Progress.APPLIED) == sections.size()
                    ? ""
                    : "\nThe applied stacks are merged as soon as no other apply can start. Stacks that are left then get a follow-up"
                            + " on this pull request, with new plans and new approvals.\n";
        }
        if (count(Progress.PLANNING) > 0) {
            return "\nWait until all stacks are planned: an earlier review of the pull request does not count.\n";
        }
        List<CombinedStatement.Section> open =
                sections.stream().flatMap(it -> it.open().stream()).toList();
        if (sections.stream().anyMatch(Section::isStopped)) {
            return count(Progress.FAILED) > 0 || open.isEmpty()
                    ? ""
                    : "\nNo stack is applied until all can be approved.\n";
        }
        return open.size() < 2 || count(Progress.UNAPPROVED) == 0 ? "" : howToApprove(open);
    }

    private static String howToApprove(List<CombinedStatement.Section> open) {
        String changes = open.stream()
                .map(it -> it.statement().subject())
                .map(subject -> subject.namespace() + "/" + subject.name())
                .collect(Collectors.joining(" "));
        return "\nOne approval covers all plans below, and counts for each stack that you may approve. Each section says"
                + " which approvals its stack needs. No stack is applied until all are approved.\n"
                + LimitedPage.details(
                        "Approve all with one signed tag",
                        "\n"
                                + MarkdownText.command(CommandText.approve(
                                        changes,
                                        new CombinedStatement(open).digest().hex())));
    }

    private static String section(Section section, int limit) {
        String heading =
                "\n---\n\n## Stack " + MarkdownText.code(section.member().stack()) + "\n\n";
        if (section.change().isEmpty()) {
            return heading + "**Planning**\n";
        }
        PullRequestText text = new PullRequestText(section.change().get());
        String note = section.isDeferred()
                ? "This stack may need an output that does not exist yet. It is planned again after the stacks that it reads are applied."
                : section.note();
        return heading
                + text.comment(note, section.review(), section.fullReview(), section.diff(), limit - HEADING)
                        .replace(text.marker(), "");
    }
}
