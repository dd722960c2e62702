package dev.holdpoint.core.flow;

import dev.holdpoint.core.flow.GroupMember.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Schedules the applies and the merge of stacks that are planned together. {@link Flow} and {@link AttestFlow}
 * ask it only whether to wait, so it cannot permit an apply.
 */
public record GroupFlow(List<GroupMember> members) {

    /** How long applied stacks wait for the next apply to start. Its stack may be held by a group that waits for this one. */
    static final Duration TO_START = Duration.ofMinutes(10);

    /** How long they wait for an apply that runs, if no other starts or ends meanwhile. */
    static final Duration LONGEST_WAIT = Duration.ofHours(2);

    /** A message names at most this many stacks with the same progress. */
    public static final int MOST_NAMED = 3;

    private static final Set<Progress> STARTED =
            EnumSet.of(Progress.STARTING, Progress.APPLYING, Progress.APPLIED, Progress.FAILED);

    public GroupFlow {
        members = List.copyOf(members);
    }

    /**
     * The stacks of a group that one of them follows, also through stacks outside the group. Stacks that read each other
     * follow in the order of their names.
     *
     * @param reads by stack, the stacks whose outputs it reads
     */
    public static Set<String> upstreams(String stack, Collection<String> group, Map<String, List<String>> reads) {
        return upstreams(stack, group, reads, Map.of());
    }

    /**
     * The same, where a stack also follows its staging stack. That order wins if staging reads the stack's outputs.
     *
     * @param staging by stack, the staging stack that it names
     */
    public static Set<String> upstreams(
            String stack, Collection<String> group, Map<String, List<String>> reads, Map<String, String> staging) {
        Map<String, List<String>> follows = new HashMap<>(reads);
        staging.forEach((later, first) -> follows.merge(
                later,
                List.of(first),
                (one, other) -> Stream.concat(one.stream(), other.stream()).toList()));
        Comparator<String> inCycle = Comparator.comparingInt(
                        (String name) -> StagingChain.of(name, it -> Optional.ofNullable(staging.get(it)))
                                .rank())
                .thenComparing(Comparator.naturalOrder());
        return reachable(stack, follows).stream()
                .filter(group::contains)
                .filter(other -> !reachable(other, follows).contains(stack) || inCycle.compare(other, stack) < 0)
                .collect(Collectors.toSet());
    }

    private static Set<String> reachable(String from, Map<String, List<String>> reads) {
        Set<String> found = new HashSet<>();
        Deque<String> next = new ArrayDeque<>(List.of(from));
        while (!next.isEmpty()) {
            reads.getOrDefault(next.pop(), List.of()).stream()
                    .filter(found::add)
                    .forEach(next::push);
        }
        return found;
    }

    /**
     * Why an approved stack gets no apply order yet. An order blocks later ones of its stack, so it is numbered only when
     * nothing in the group waits for people.
     */
    public Optional<Hold> beforeOrder(String stack) {
        return beforeOrder(stack, any -> Optional.empty());
    }

    /**
     * The same, if people have halted some stacks. Such a wait has no end, so the group does not start without those stacks.
     *
     * @param halt why a stack is halted, as a clause that follows "while"
     */
    public Optional<Hold> beforeOrder(String stack, Function<String, Optional<Hold>> halt) {

        Optional<GroupMember> own =
                members.stream().filter(it -> it.stack().equals(stack)).findFirst();
        if (hasStarted() && own.filter(it -> it.progress() == Progress.STOPPED).isPresent()) {
            return Optional.of(new Hold(
                    "approved, and not applied: the pull request's applies were stopped; plan it again to continue",
                    Actor.REQUESTER,
                    WaitReason.GROUP));
        }
        List<GroupMember> unready = unready(stack);
        Optional<Hold> halted = together(stack)
                .filter(any -> unready.stream().allMatch(it -> hasApprovals(it.progress())))
                .flatMap(it -> halt.apply(it.stack()).stream())
                .findFirst();
        if (halted.isPresent()) {
            return halted.map(
                    it -> new Hold("approved; no stack is applied while " + it.because(), it.next(), it.cause()));
        }
        if (!unready.isEmpty()) {
            List<GroupMember> unapproved = unready.stream()
                    .filter(it -> !it.progress().isInLine() && it.progress() != Progress.STALLED)
                    .toList();
            return Optional.of(
                    unapproved.isEmpty()
                            ? hold("approved; no stack is applied until all are next in line: ", unready)
                            : hold("approved; no stack is applied until all are approved: ", unapproved));
        }
        List<GroupMember> before =
                upstreams(stack).filter(it -> it.progress() != Progress.APPLIED).toList();
        return before.isEmpty()
                ? Optional.empty()
                : Optional.of(hold(
                        own.filter(GroupMember::readsOutputs).isPresent()
                                ? "approved; applied after the stacks whose outputs it reads: "
                                : "approved; staging goes first: ",
                        before));
    }

    /** The same group, if the lines of these stacks stand still. Its other stacks then let later changes pass. */
    public GroupFlow withStalled(LazyFact<Set<String>> stacks) {
        return new GroupFlow(members.stream()
                .map(it -> it.progress().isInLine() && stacks.get().contains(it.stack()) ? it.stalled() : it)
                .toList());
    }

    public boolean hasStarted() {
        return members.stream().anyMatch(it -> STARTED.contains(it.progress()));
    }

    /** Whether an approved stack takes a place in its line, because no other waits for a person. */
    public boolean takesPlace(String stack) {
        return unready(stack).stream().allMatch(it -> it.progress().isInLine());
    }

    /** Whether a stack follows one that waits for people, checks or time. */
    public boolean followsDelayed(String stack) {
        return upstreams(stack)
                .anyMatch(it ->
                        it.progress() != Progress.APPLIED && !it.progress().isInLine() && !isUnderWay(it));
    }

    private List<GroupMember> unready(String stack) {
        return together(stack)
                .filter(it -> !it.stack().equals(stack) && !isReady(it))
                .toList();
    }

    private static boolean hasApprovals(Progress progress) {
        return progress.isApproved() || progress.isInLine() || progress == Progress.STALLED;
    }

    /** The stacks that start together with this one, itself included; none once the group has started. */
    private Stream<GroupMember> together(String stack) {
        Optional<String> skipped = members.stream()
                .filter(it -> it.stack().equals(stack))
                .findFirst()
                .flatMap(GroupMember::skips);
        return hasStarted() ? Stream.empty() : members.stream().filter(it -> !skipped.equals(Optional.of(it.stack())));
    }

    private static boolean isReady(GroupMember member) {
        return member.progress() == Progress.APPROVED || member.progress() == Progress.DELAYED || member.isDeferred();
    }

    /**
     * Why the applied stacks are not merged yet. A merge changes the base of the others, which would discard their approvals.
     *
     * @param queuedUntil the last moment at which one of the group's apply pods was without a node; that wait has no limit
     */
    public Optional<Hold> beforeMerge(Instant now, LazyFact<Optional<Instant>> queuedUntil) {
        Optional<Instant> applied =
                members.stream().flatMap(it -> it.applied().stream()).max(Comparator.naturalOrder());
        List<GroupMember> due = members.stream().filter(this::isDue).toList();
        if (due.isEmpty() || applied.isEmpty()) {
            return Optional.empty();
        }
        boolean applying = due.stream().anyMatch(it -> it.progress() == Progress.APPLYING);
        Instant limit = now.minus(applying ? LONGEST_WAIT : TO_START);
        return applied.filter(limit::isBefore)
                .or(queuedUntil::get)
                .filter(limit::isBefore)
                .map(any -> isLarge(members.size())
                        ? new Hold(
                                "applied; merged together with the other stacks once their applies end",
                                Actor.HOLDPOINT,
                                WaitReason.GROUP)
                        : hold("applied; merged together with the other stacks: ", due));
    }

    /** The applied stacks of a large group do not name the others, or each step of one would rewrite the status of all. */
    public static boolean isLarge(int stacks) {
        return stacks > MOST_NAMED + 1;
    }

    /** Whether the stack will be applied without anybody's help. */
    private boolean isDue(GroupMember member) {
        return member.progress() == Progress.APPROVED
                ? upstreams(member.stack()).allMatch(it -> it.progress() == Progress.APPLIED || isUnderWay(it))
                : isUnderWay(member);
    }

    private static boolean isUnderWay(GroupMember member) {
        return EnumSet.of(Progress.APPROVED, Progress.STARTING, Progress.APPLYING)
                .contains(member.progress());
    }

    private Stream<GroupMember> upstreams(String stack) {
        Set<String> names = members.stream()
                .filter(it -> it.stack().equals(stack))
                .flatMap(it -> it.upstreams().stream())
                .collect(Collectors.toSet());
        return members.stream().filter(it -> names.contains(it.stack()));
    }

    private static Hold hold(String why, List<GroupMember> others) {
        Map<Progress, Long> counts =
                others.stream().collect(Collectors.groupingBy(GroupMember::progress, Collectors.counting()));
        Set<Actor> actors = others.stream().map(it -> actor(it.progress())).collect(Collectors.toSet());
        return new Hold(
                why
                        + others.stream()
                                .map(it -> (counts.get(it.progress()) > MOST_NAMED
                                                ? "more than " + MOST_NAMED + " stacks"
                                                : it.stack())
                                        + " (" + it.progress().words() + ")")
                                .distinct()
                                .collect(Collectors.joining(", ")),
                Stream.of(Actor.REQUESTER, Actor.APPROVERS)
                        .filter(actors::contains)
                        .findFirst()
                        .orElse(Actor.HOLDPOINT),
                WaitReason.GROUP);
    }

    private static Actor actor(Progress progress) {
        return switch (progress) {
            case UNPLANNABLE, DRAFTED, FAILED, STOPPED -> Actor.REQUESTER;
            case UNAPPROVED -> Actor.APPROVERS;
            case PLANNING,
                    IN_LINE,
                    REPLANNING,
                    PASSED,
                    STALLED,
                    APPROVED,
                    DELAYED,
                    STARTING,
                    APPLYING,
                    APPLIED,
                    REVIEWED -> Actor.HOLDPOINT;
        };
    }
}
