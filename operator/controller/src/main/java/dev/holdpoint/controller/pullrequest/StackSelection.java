package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.controller.pullrequest.AffectedStacks.Affected;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.GroupText;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The stacks for which a pull request gets its next changes.
 *
 * @param group their names if they are planned together; empty for one stack that is planned alone
 * @param followUp how often a part of the pull request was merged before, leaving some of these stacks unapplied
 */
record StackSelection(List<Affected> stacks, List<String> group, int followUp) {

    static StackSelection alone(Affected stack) {
        return new StackSelection(List.of(stack), List.of(), 0);
    }

    /**
     * The stacks to plan together: those that may edit the files that they use, and those that the last group left unapplied.
     * Empty if that is one stack with nothing left over, or more stacks than one approval can cover.
     *
     * @param last the pull request's newest changes
     * @param installed finds a signed stack by its name
     */
    static Optional<StackSelection> together(
            List<Affected> affected,
            Optional<ChangeGroup> last,
            Function<String, Optional<RecordedStack>> installed,
            Predicate<StackSpec> takesPart) {
        int followUp = last.map(StackSelection::followUp).orElse(0);
        List<String> left = followUp == 0 ? List.of() : last.orElseThrow().unappliedStacks();
        NavigableMap<String, Affected> stacks = new TreeMap<>();
        // A stack that was left may have no edit any more: its inputs were merged with another stack's.
        left.forEach(name -> installed.apply(name).ifPresent(stack -> stacks.put(name, new Affected(stack))));
        affected.stream()
                .filter(it -> it.editable() || left.contains(it.stack().name()))
                .forEach(it -> stacks.put(it.stack().name(), it));
        stacks.values().removeIf(it -> !takesPart.test(it.stack().spec()));
        boolean follows = left.stream().anyMatch(stacks::containsKey);
        if ((stacks.size() < 2 && !follows) || stacks.size() > CombinedStatement.MAX_SECTIONS) {
            return Optional.empty();
        }
        Set<String> used =
                stacks.values().stream().flatMap(it -> it.inputs().stream()).collect(Collectors.toSet());
        return Optional.of(new StackSelection(
                stacks.values().stream().map(it -> withoutOthers(it, used)).toList(),
                List.copyOf(stacks.keySet()),
                follows ? followUp : 0));
    }

    private static int followUp(ChangeGroup last) {
        InfrastructureChange any = last.changes().getFirst();
        return ChangeGroup.isMember(any)
                ? GroupDisplay.followUp(any) + (last.applied().isEmpty() ? 0 : 1)
                : 0;
    }

    /** A shared file that only other stacks use is merged with one of those. */
    private static Affected withoutOthers(Affected stack, Set<String> used) {
        return new Affected(
                stack.stack(),
                stack.paths().stream()
                        .filter(path -> stack.inputs().contains(path) || !used.contains(path))
                        .toList(),
                stack.inputs(),
                stack.editable());
    }

    /** Whether these are the stacks of a pull request's changes. Some of those may not be created yet. */
    boolean isPlannedBy(ChangeGroup changes) {
        InfrastructureChange any = changes.changes().getFirst();
        return ChangeGroup.stacksOf(any).equals(group)
                && GroupDisplay.followUp(any) == followUp
                && (!group.isEmpty()
                        || ChangeGroup.stack(any)
                                .equals(stacks.getFirst().stack().name()));
    }

    /** Whether these stacks only observe. A selection never mixes them with others. */
    boolean isAdvice() {
        return stacks.getFirst().stack().spec().observes();
    }

    /** The first line of the comment that shows these stacks. */
    String marker() {
        return group.isEmpty()
                ? PullRequestNotices.marker(stacks.getFirst().stack().name())
                : GroupText.marker(followUp);
    }
}
