package dev.holdpoint.review.text;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.GroupMember.Progress;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.ports.change.ChangeOrigin;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The comment on a pull request whose stacks are planned together: a table, the plans, then what all stacks share.
 *
 * @param marker the comment's first line
 * @param followUp how often a part of the pull request was merged before
 * @param commit the pull request's commit that is planned
 */
public record GroupText(String marker, int followUp, String commit, List<Section> sections) {

    /** Kept free for a heading or a marker. */
    private static final int HEADING = 100;

    /** These waits of one stack keep the whole pull request waiting, so its first line names them. */
    private static final Set<WaitReason> DELAYS = EnumSet.of(
            WaitReason.STATE_IMPORT,
            WaitReason.OTHER_CHANGE,
            WaitReason.LINE,
            WaitReason.BRANCH_RULES,
            WaitReason.PAUSE,
            WaitReason.TAKE_IN,
            WaitReason.WINDOW,
            WaitReason.RECOVERY_POINT);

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
            return member.isDeferred() && !isAdvice();
        }

        private boolean waitsFor(Actor actor) {
            return progress().waitsFor(actor);
        }

        private ChangeProgress progress() {
            return ChangeProgress.of(change.orElseGet(InfrastructureChange::new));
        }

        private boolean isAdvice() {
            return change.flatMap(ChangeOrigin::pullRequest)
                    .filter(ChangeOrigin.PullRequest::advice)
                    .isPresent();
        }

        public boolean isStopped() {
            return !isDeferred()
                    && EnumSet.of(Progress.UNPLANNABLE, Progress.FAILED, Progress.STOPPED)
                            .contains(member.progress());
        }

        /** Whether its plan changes no resource and no output. */
        boolean changesNothing() {
            return !isStopped()
                    && change.map(it -> it.getStatus().plan)
                            .map(it -> it.counts)
                            .filter(it -> Stream.of(it.create, it.update, it.replace, it.delete, it.forget)
                                    .allMatch(count -> count == null || count == 0))
                            .isPresent()
                    && review.filter(it -> ReviewParts.of(it).changes().isEmpty())
                            .isPresent();
        }

        /** The commit that waits for permission. */
        Optional<String> unallowed() {
            return change.flatMap(it -> PermissionText.awaited(it.getStatus())).map(it -> it.commit);
        }

        /** Higher for a stack that a reviewer should see earlier. */
        int risk() {
            return isStopped()
                    ? Integer.MAX_VALUE
                    : change.map(it -> it.getStatus().tier)
                            .map(List.of(TierName.values())::indexOf)
                            .orElse(-1);
        }

        String state() {
            if (isDeferred()) {
                return "No plan yet";
            }
            return member.progress().isApproved() && !DELAYS.contains(progress().reason())
                    ? "Approved"
                    : progress().headline();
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

    /** Differs whenever a plan does, or what a person must do. The rest of the comment is progress. */
    public String substance() {
        return List.of(
                        marker,
                        commit,
                        planning() > 0,
                        planning() == 0 && count(Progress.UNAPPROVED) > 0,
                        sections.stream()
                                .map(it -> List.of(
                                        it.member().stack(),
                                        it.fullReview(),
                                        it.diff(),
                                        it.unallowed(),
                                        it.note(),
                                        it.isStopped(),
                                        it.progress().needsMerge(),
                                        it.waitsFor(Actor.REQUESTER) || it.waitsFor(Actor.PLATFORM)))
                                .toList())
                .toString();
    }

    /** Whether Holdpoint is still planning or applying a stack, so that more progress will follow. */
    public boolean isUnderWay() {
        return sections.stream()
                .anyMatch(it -> it.change().isEmpty()
                        || (it.waitsFor(Actor.HOLDPOINT)
                                && !it.isStopped()
                                && it.member().progress() != Progress.APPLIED));
    }

    /** The state in a few words of our own, for the commit status. */
    public String summary() {
        long applied = count(Progress.APPLIED);
        if (applied > 0) {
            return applied == sections.size()
                    ? (has(it -> it.progress().needsMerge()) ? StateHeadline.NOT_MERGED : "Applied")
                    : "Applied " + applied + " of " + sections.size() + " stacks";
        }
        return sections.stream()
                .filter(Section::isStopped)
                .map(Section::state)
                .findFirst()
                .orElseGet(this::progress);
    }

    private String progress() {
        if (planning() > 0) {
            return has(it -> it.unallowed().isPresent())
                    ? StateHeadline.WAITS_FOR_PERMISSION
                    : delay(it -> !it.isApproved()).orElse("Planning");
        }
        if (count(Progress.DRAFTED) > 0) {
            return StateHeadline.DRAFT;
        }
        if (sections.stream()
                .anyMatch(it -> it.member().progress() == Progress.UNAPPROVED
                        && !it.progress().isApproved())) {
            return "Waiting for approval";
        }
        if (count(Progress.REVIEWED) > 0) {
            return has(it -> it.progress().phase() == Phase.Merged) ? "Merged" : "Reviewed";
        }
        if (count(Progress.APPLYING) > 0) {
            return "Applying";
        }
        return delay(ChangeProgress::isApproved).orElse(StateHeadline.WAITS_FOR_APPLY);
    }

    private Optional<String> delay(Predicate<ChangeProgress> among) {
        return sections.stream()
                .map(Section::progress)
                .filter(it -> among.test(it) && DELAYS.contains(it.reason()))
                .map(ChangeProgress::headline)
                .findFirst();
    }

    private boolean has(Predicate<Section> state) {
        return sections.stream().anyMatch(state);
    }

    private long count(Progress progress) {
        return sections.stream()
                .filter(it -> it.member().progress() == progress)
                .count();
    }

    /** @param limit the most characters */
    public String comment(int limit) {
        List<StackSections.Stack> stacks = sections.stream()
                .flatMap(it -> StackSections.Stack.of(it).stream())
                .toList();
        // The branch rules are the pull request's, so all stacks wait for the same ones.
        String head = marker + "**" + summary() + "** · " + (followUp > 0 ? "follow-up for " : "")
                + sections.size() + (sections.size() == 1 ? " stack" : " stacks") + " at " + commit + "\n"
                + UncoveredStacks.of(
                                stacks.stream().map(StackSections.Stack::change).toList())
                        .warning()
                + RejectionText.paragraphs(
                        stacks.stream().map(StackSections.Stack::change).toList())
                + distinct(stacks, it -> it.state().branchRules()) + "\n"
                + new StackTable(sections).markdown(limit * 2 / 3) + next();
        String setup = distinct(stacks, it -> it.review().setup());
        String shared = MarkdownCut.fit(
                howToApprove(stacks) + distinct(stacks, it -> it.review().claim()),
                limit / 4,
                "The rest is in each `REVIEW.md`.");
        String tail = (shared + setup).isEmpty() ? "" : "\n---\n" + shared + setup;
        return MarkdownCut.fit(
                head + StackSections.of(stacks, limit - head.length() - tail.length()) + tail,
                limit,
                "**The comment is too long. Read each stack's `REVIEW.md` before you approve.**\n" + setup);
    }

    private static String distinct(List<StackSections.Stack> stacks, Function<StackSections.Stack, String> text) {
        return stacks.stream().map(text).distinct().collect(Collectors.joining());
    }

    private String next() {
        Optional<InfrastructureChange> draft = sections.stream()
                .flatMap(it -> it.change().stream())
                .filter(it -> it.getSpec().stillDraft())
                .findFirst();
        if (draft.isPresent()) {
            return count(Progress.DRAFTED) > 0 ? new PullRequestText(draft.get()).howToMarkReady() : "";
        }
        if (sections.stream().anyMatch(Section::isAdvice)) {
            return "";
        }
        if (count(Progress.APPLIED) > 0) {
            return count(Progress.APPLIED) == sections.size()
                    ? ""
                    : "\nThe applied stacks are merged as soon as no other apply can start. Stacks that are left then get a follow-up"
                            + " on this pull request, with new plans and new approvals.\n";
        }
        if (planning() > 0) {
            return "\nWait until all stacks are planned: an earlier review of the pull request does not count.\n";
        }
        boolean blocked = sections.stream().anyMatch(Section::isStopped) && count(Progress.FAILED) == 0;
        return blocked && !open().isEmpty() ? "\nNo stack is applied until all can be approved.\n" : "";
    }

    private List<CombinedStatement.Section> open() {
        return sections.stream().flatMap(it -> it.open().stream()).toList();
    }

    private String howToApprove(List<StackSections.Stack> stacks) {
        List<StackSections.Stack> waiting = stacks.stream()
                .filter(it ->
                        it.state().needsApprovals() && !it.review().approval().isEmpty())
                .toList();
        if (waiting.isEmpty()) {
            return "";
        }
        String each = waiting.stream()
                .flatMap(it -> ApproverCommand.of(it.change()).stream())
                .map(command -> "\n" + MarkdownText.command(command))
                .collect(Collectors.joining());
        boolean together = open().size() > 1
                && count(Progress.APPLIED) + planning() == 0
                && sections.stream().noneMatch(Section::isStopped);
        boolean few = waiting.size() <= NameList.FEW;
        String commands = together
                ? "\n" + MarkdownText.command(approveAll()) + HowToApprove.REJECT
                        + (few
                                ? "\nFor a single stack:\n" + each
                                : "\nThe command for a single stack is in its `REVIEW.md`.\n")
                : (few || open().size() < 2 ? each : "\n" + MarkdownText.command(approveAll())) + HowToApprove.REJECT;
        return HowToApprove.HEADING
                + (together
                        ? "\nOne approval covers all plans above, and counts for each stack that you may approve. No stack is applied until all are approved.\n"
                        : "")
                + StackSections.shared(
                        waiting, it -> HowToApprove.rulesIn(it.review().approval()))
                + (waiting.stream()
                                .anyMatch(
                                        it -> HowToApprove.needsTag(it.review().approval()))
                        ? HowToApprove.NEEDED + commands
                        : LimitedPage.details(HowToApprove.OPTIONAL, commands));
    }

    /** The pull request's number stands for all its plans, so it fits only while they are all open. */
    private String approveAll() {
        Optional<String> number = sections.getFirst()
                .change()
                .flatMap(ChangeOrigin::pullRequest)
                .map(it -> Long.toString(it.number()))
                .filter(any -> sections.stream().allMatch(it -> it.open().isPresent() || it.isDeferred()));
        String changes = open().stream()
                .map(it -> it.statement().subject())
                .map(subject -> subject.id().toString())
                .collect(Collectors.joining(" "));
        return CommandText.approve(
                number.orElse(changes), new CombinedStatement(open()).digest().hex());
    }

    private long planning() {
        return count(Progress.PLANNING) + count(Progress.REPLANNING);
    }
}
