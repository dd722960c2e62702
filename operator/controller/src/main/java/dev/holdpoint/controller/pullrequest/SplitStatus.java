package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.PermissionText;
import dev.holdpoint.review.text.UncoveredStacks;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the status of a split change from its members.
 *
 * @param reported its {@code status.members}, which remembers merged members after they are deleted
 * @param changes all its members, oldest first
 */
record SplitStatus(List<MemberStatus> reported, List<InfrastructureChange> changes) {
    private static final int MAX_FINDINGS = 50;
    private static final List<Actor> MOST_URGENT =
            List.of(Actor.PLATFORM, Actor.REQUESTER, Actor.APPROVERS, Actor.HOLDPOINT);

    /** Whether an apply is running or has succeeded. */
    boolean hasStarted() {
        return Stream.concat(
                        reported.stream().map(it -> it.phase), changes.stream().map(ChangeGroup::phase))
                .anyMatch(phase -> phase == Phase.Applying || phase == Phase.Applied);
    }

    boolean isMerged() {
        return hasStarted() && lastStacks().stream().map(this::entry).allMatch(it -> it.merged != null);
    }

    /** The stacks of the newest members, and those that were applied before or are left. */
    List<String> lastStacks() {
        return Stream.concat(
                        reported.stream().map(it -> it.stack),
                        changes.isEmpty() ? Stream.empty() : ChangeGroup.stacksOf(changes.getLast()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<InfrastructureChange> newest(String stack) {
        return changes.reversed().stream()
                .filter(it -> ChangeGroup.stack(it).equals(stack))
                .findFirst();
    }

    private MemberStatus entry(String stack) {
        MemberStatus entry = new MemberStatus();
        entry.stack = stack;
        Optional<InfrastructureChange> change = newest(stack);
        change.ifPresent(it -> {
            entry.change = ChangeIds.of(it).toString();
            entry.phase = ChangeGroup.phase(it);
            boolean merged = entry.phase == Phase.Applied
                    && it.getStatus().outcome.merged != null
                    && it.getStatus().pullRequest.state != PullRequestState.Open;
            entry.merged = merged ? true : null;
        });
        return reported.stream()
                .filter(it -> change.isEmpty() && it.stack.equals(stack) && it.merged != null)
                .findFirst()
                .orElse(entry);
    }

    /** The members' part of the status, and the message of the member that most needs somebody. */
    record Report(List<MemberStatus> entries, List<FindingStatus> findings, Hold waiting) {
        void write(ChangeStatus status) {
            status.members = entries;
            // Its members would wait behind a place from before the split.
            status.line = null;
            status.findings = findings.isEmpty() ? null : findings;
        }
    }

    Report report(ChangeContext context, List<String> stacks) {
        List<MemberStatus> entries = stacks.stream().map(this::entry).toList();
        List<InfrastructureChange> current = stacks.stream()
                .flatMap(stack -> newest(stack).stream())
                .filter(it -> it.getStatus() != null && it.getStatus().phase != null && !isDeferred(context, it))
                .toList();
        List<FindingStatus> findings = current.stream()
                .filter(it -> it.getStatus().phase == Phase.Refused && it.getStatus().findings != null)
                .flatMap(it -> it.getStatus().findings.stream())
                .limit(MAX_FINDINGS)
                .toList();
        return new Report(
                entries,
                findings,
                waiting(entries, current, context.change().getSpec().stillDraft()));
    }

    /** A stack that cannot be planned before its upstreams are applied needs nothing from the requester. */
    private boolean isDeferred(ChangeContext context, InfrastructureChange member) {
        return !context.settings().observes()
                && ChangeGroup.progress(member) == GroupMember.Progress.UNPLANNABLE
                && new ChangeGroup(ChangeGroup.stacksOf(member), List.of(member))
                        .flow(context.history()).members().stream()
                                .anyMatch(it -> it.stack().equals(ChangeGroup.stack(member)) && it.isDeferred());
    }

    private static Hold waiting(List<MemberStatus> entries, List<InfrastructureChange> current, boolean draft) {
        String overview = overview(entries) + remarks(current);
        if (draft
                && !current.isEmpty()
                && entries.stream().allMatch(it -> it.phase == Phase.Drafted || it.phase == Phase.Refused)
                && current.stream().allMatch(it -> it.getStatus().phase == Phase.Drafted)) {
            return new Hold(
                    overview + ". Nobody is asked to review the draft until it is marked ready",
                    Actor.REQUESTER,
                    WaitReason.DRAFT);
        }
        return MOST_URGENT.stream()
                .flatMap(actor -> current.stream()
                        .sorted(Comparator.comparing(it -> it.getStatus().phase != Phase.Rejected))
                        .filter(it -> it.getStatus().phase != Phase.Drafted
                                && ChangeProgress.of(it).waitsFor(actor)
                                && ChangeProgress.of(it).isBlocked())
                        .map(it -> new Hold(
                                overview + ". " + ChangeGroup.stack(it) + ": "
                                        + ChangeProgress.of(it).message(),
                                actor,
                                ChangeProgress.of(it).cause())))
                .findFirst()
                .orElseGet(() -> entries.stream().allMatch(it -> it.phase == Phase.Reviewed)
                        ? new Hold(
                                overview + ". The reviews are advice; merge and apply as usual",
                                Actor.NOBODY,
                                WaitReason.NOTHING)
                        : new Hold(overview, Actor.HOLDPOINT, WaitReason.PROGRESS));
    }

    /** Many stacks are only counted, which leaves room for a member's message and its command. */
    static String overview(List<MemberStatus> entries) {
        Function<MemberStatus, Phase> phase = it -> Objects.requireNonNullElse(it.phase, Phase.Pending);
        Stream<String> parts = entries.size() <= NameList.FEW
                ? entries.stream().map(it -> it.stack + " (" + phase.apply(it) + ")")
                : entries.stream()
                        .collect(Collectors.groupingBy(phase, TreeMap::new, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(it -> it.getValue() + " " + it.getKey());
        return "planned for " + entries.size() + " stacks, each in a change of its own: "
                + parts.collect(Collectors.joining(", "));
    }

    private static String remarks(List<InfrastructureChange> current) {
        long unallowed = current.stream()
                .filter(it -> PermissionText.awaited(it.getStatus()).isPresent())
                .count();
        return UncoveredStacks.of(current).sentence().map(it -> ". " + it).orElse("")
                + (unallowed > 1
                        ? ". " + unallowed
                                + " stacks wait for permission; the pull request's comment says how to allow them all"
                        : "");
    }

    static String merged(List<MemberStatus> members) {
        return "applied and merged by one change per stack: "
                + NameList.of(members.stream().map(it -> it.stack).toList());
    }
}
