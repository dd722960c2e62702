package dev.holdpoint.core.flow.pullrequest;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The stacks for which a pull request gets its next changes.
 *
 * @param together false for one stack that is planned alone
 * @param followUp how often a part of the pull request was merged before, leaving some of these stacks unapplied
 */
public record PlanGroup(List<String> stacks, boolean together, int followUp) {
    /** The size of {@code source.pullRequest.stacks}. A comment on GitHub has room for a link to each of their reviews. */
    public static final int MAX_STACKS = 128;

    /**
     * A stack that could be planned.
     *
     * @param takesPart whether it plans this kind of pull request
     * @param editable whether it may edit all files that it would take
     */
    public record Candidate(String name, boolean takesPart, boolean observes, boolean editable) {}

    /** The stacks that earlier, partly merged changes left unapplied. They may have no edit any more. */
    public record Left(List<Candidate> stacks, int followUp) {}

    /**
     * Selects for an ordinary pull request. A group has no linked pull request, so a fork's stacks are planned one after another.
     * Stacks that observe need no push, and are planned together once no other stack is left.
     *
     * @param affected the edited stacks, in the order in which they are planned alone
     * @param retry whether the pull request is that of a failed change
     */
    public static Optional<PlanGroup> of(List<Candidate> affected, Left left, boolean retry, BooleanSupplier mayPush) {
        return together(affected, left, false)
                .filter(group -> mayPush.getAsBoolean())
                .or(() -> affected.stream().allMatch(Candidate::observes)
                        ? together(affected, left, true)
                        : Optional.empty())
                .filter(group -> !retry)
                .or(() -> affected.stream()
                        .findFirst()
                        .filter(Candidate::takesPart)
                        .map(it -> new PlanGroup(List.of(it.name()), false, 0)));
    }

    /** Empty for one stack with nothing left over, and for more than {@link #MAX_STACKS}. */
    public static Optional<PlanGroup> together(List<Candidate> affected, Left left, boolean observing) {
        List<String> names = Stream.concat(
                        left.stacks().stream(), affected.stream().filter(Candidate::editable))
                .filter(it -> it.takesPart() && it.observes() == observing)
                .map(Candidate::name)
                .distinct()
                .sorted()
                .toList();
        boolean follows = left.stacks().stream().map(Candidate::name).anyMatch(names::contains);
        return (names.size() < 2 && !follows) || names.size() > MAX_STACKS
                ? Optional.empty()
                : Optional.of(new PlanGroup(names, true, follows ? left.followUp() : 0));
    }
}
