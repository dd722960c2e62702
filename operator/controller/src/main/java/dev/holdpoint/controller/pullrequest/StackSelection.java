package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.controller.pullrequest.AffectedStacks.Affected;
import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.GroupText;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.settings.RecordedStack;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stacks for which a pull request gets its next changes.
 *
 * @param group their names if they are planned together; empty for one stack that is planned alone
 * @param followUp how often a part of the pull request was merged before, leaving some of these stacks unapplied
 */
record StackSelection(List<Affected> stacks, List<String> group, int followUp) {

    /**
     * Gives each stack of a {@link PlanGroup} its files.
     *
     * @param last the pull request's newest changes
     * @param installed finds a signed stack by its name
     */
    static Optional<StackSelection> of(
            List<Affected> affected,
            Optional<ChangeGroup> last,
            Function<String, Optional<RecordedStack>> installed,
            Predicate<StackSpec> takesPart,
            BiFunction<List<PlanGroup.Candidate>, PlanGroup.Left, Optional<PlanGroup>> decision) {
        int followUp = last.map(StackSelection::followUp).orElse(0);
        List<Affected> left = followUp == 0
                ? List.of()
                : last.orElseThrow().unappliedStacks().stream()
                        .flatMap(name -> installed.apply(name).stream())
                        .map(Affected::new)
                        .toList();
        Map<String, Affected> byName = new HashMap<>();
        Stream.concat(left.stream(), affected.stream())
                .forEach(it -> byName.put(it.stack().name(), it));
        return decision.apply(
                        candidates(affected, takesPart), new PlanGroup.Left(candidates(left, takesPart), followUp))
                .map(group -> {
                    List<Affected> stacks =
                            group.stacks().stream().map(byName::get).toList();
                    Set<String> used =
                            stacks.stream().flatMap(it -> it.inputs().stream()).collect(Collectors.toSet());
                    return new StackSelection(
                            stacks.stream().map(it -> withoutOthers(it, used)).toList(),
                            group.together() ? group.stacks() : List.of(),
                            group.followUp());
                });
    }

    private static List<PlanGroup.Candidate> candidates(List<Affected> stacks, Predicate<StackSpec> takesPart) {
        return stacks.stream()
                .map(it -> new PlanGroup.Candidate(
                        it.stack().name(),
                        takesPart.test(it.stack().spec()),
                        it.stack().spec().observes(),
                        it.editable()))
                .toList();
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
