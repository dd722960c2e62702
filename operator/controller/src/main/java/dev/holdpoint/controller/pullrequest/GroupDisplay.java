package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.review.text.GroupText;
import dev.holdpoint.review.text.PullRequestText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows all changes of a {@link ChangeGroup} on their pull request: one comment, one label and one commit
 * status.
 */
record GroupDisplay(PullRequestDisplay display, ProgressThrottle throttle) {

    private static ChangeOrigin.PullRequest source(ChangeContext context) {
        return ChangeOrigin.pullRequest(context.change()).orElseThrow();
    }

    static int followUp(InfrastructureChange change) {
        return ChangeOrigin.pullRequest(change).orElseThrow().followUp();
    }

    /** Whether every stack has its plan and none is a draft, so that one review covers them all. */
    static boolean isPlanned(List<InfrastructureChange> group) {
        return !group.isEmpty()
                && group.size() >= ChangeGroup.stacksOf(group.getFirst()).size()
                && group.stream()
                        .map(ChangeGroup::progress)
                        .noneMatch(it -> it.isPlanning() || it == GroupMember.Progress.DRAFTED);
    }

    private static boolean hasPreview(ChangeContext context, PlanStatus plan) {
        return context.repository().contains(plan.head, plan.head);
    }

    /** Writes the comment and the label. */
    PullRequestDisplay.Shown show(
            ChangeContext context, ChangeGroup group, Forge forge, Forge.PullRequest pull, String note) {
        GroupText text = text(context, forge, group, note);
        String wanted = text.comment(forge.commentLimit());
        Optional<Forge.Comment> existing = forge.comment(pull.number(), Optional.empty(), text.marker());
        boolean current =
                existing.filter(it -> it.text().strip().equals(wanted.strip())).isPresent();
        Optional<Forge.CommitStatus> earlier =
                existing.filter(any -> !current).flatMap(it -> throttle.unchanged(pull.url(), text, it.text()));
        if (earlier.isPresent()) {
            return new PullRequestDisplay.Shown(existing.orElseThrow().id(), group.changes(), earlier.get(), true);
        }
        long comment = display.notice(forge, pull.number(), wanted);
        if (!current) {
            throttle.wrote(pull.url(), text, wanted, status(text, pull));
        }

        forge.setLabel(
                pull,
                statuses(text)
                        .filter(status -> PullRequestDisplay.label(status).isPresent())
                        .max(Comparator.comparing(
                                (ChangeStatus status) -> status.phase == Phase.Refused ? null : status.plan.tier,
                                Comparator.nullsLast(Comparator.<TierName>naturalOrder())))
                        .flatMap(PullRequestDisplay::label));
        return new PullRequestDisplay.Shown(comment, group.changes(), status(text, pull), false);
    }

    static Forge.CommitStatus status(GroupText text, Forge.PullRequest pull) {
        return new Forge.CommitStatus(
                text.sections().stream().anyMatch(GroupText.Section::isStopped)
                        ? Forge.CommitStatus.State.FAILURE
                        : Forge.CommitStatus.State.PENDING,
                text.summary(),
                pull.url(),
                statuses(text)
                        .flatMap(it -> PullRequestDisplay.annotations(it).stream())
                        .distinct()
                        .toList());
    }

    private static Stream<ChangeStatus> statuses(GroupText text) {
        return text.sections().stream()
                .filter(section -> !section.isDeferred())
                .flatMap(section -> section.change().stream())
                .map(InfrastructureChange::getStatus);
    }

    /** Brings the comment of a partly applied group to its final state. The label and the status are its follow-up's. */
    void conclude(ChangeContext context, ChangeGroup group, Forge forge) {
        if (!group.applied().isEmpty() && !group.unappliedStacks().isEmpty()) {
            display.notice(
                    forge,
                    source(context).number(),
                    text(context, forge, group, "").comment(forge.commentLimit()));
        }
    }

    static GroupText text(ChangeContext context, Forge forge, ChangeGroup group, String note) {
        List<GroupText.Section> sections = new ArrayList<>();
        boolean planned = isPlanned(group.changes());
        for (GroupMember member : group.flow(context.history()).members()) {
            Optional<InfrastructureChange> change =
                    group.find(member.stack()).filter(it -> it.getStatus() != null && it.getStatus().phase != null);
            sections.add(change.map(it -> section(
                            context.with(it),
                            forge,
                            member,
                            ChangeGroup.phase(it) == ChangeGroup.phase(context.change()) ? note : "",
                            planned))
                    .orElseGet(() ->
                            new GroupText.Section(member, change, "", Optional.empty(), "", "", Optional.empty())));
        }
        int followUp = followUp(context.change());
        // The first plans of a split change take the place of its own comment.
        String marker = ParentChanges.of(context.change())
                .filter(any -> followUp == 0)
                .map(parent -> PullRequestText.marker(parent.uid))
                .orElse(GroupText.marker(followUp));
        return new GroupText(marker, followUp, source(context).commit(), sections);
    }

    /** @param planned whether all stacks have their plans. A review of a page with only some of them would count for all. */
    private static GroupText.Section section(
            ChangeContext context, Forge forge, GroupMember member, String note, boolean planned) {
        InfrastructureChange change = context.change();
        Optional<String> head = PullRequestDisplay.plan(change.getStatus())
                .filter(plan -> planned
                        || (change.getStatus().phase != Phase.AwaitingApproval
                                && change.getStatus().phase != Phase.Planning))
                .filter(plan -> hasPreview(context, plan))
                .map(plan -> plan.head);
        String folder = ChangeIds.of(change).folder();
        return new GroupText.Section(
                member,
                Optional.of(change),
                note.isEmpty() ? PullRequestDisplay.advice(context) : note,
                head.flatMap(it -> context.repository().file(it, folder + "REVIEW.md"))
                        .map(bytes -> new String(bytes, StandardCharsets.UTF_8)),
                head.map(it -> forge.fileUrl(it, folder + "REVIEW.md")).orElse(""),
                PullRequestDisplay.diff(context),
                head.filter(it -> change.getStatus().phase == Phase.AwaitingApproval)
                        .flatMap(it -> context.repository()
                                .file(it, folder + "APPROVE.txt")
                                .flatMap(bytes -> ApprovalStatement.parse(bytes).ok())
                                .map(statement -> new CombinedStatement.Section(statement, it))));
    }
}
