package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.SplitView;
import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.edits.SplitRules;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Splits an agent's change whose edits affect several stacks. The change is not planned itself. It keeps its branch and its pull
 * request, for which the intake creates one member change per stack, and its status follows those members.
 */
public final class ChangeSplitter {
    private final PullRequestDependencies parts;
    private final AffectedStacks affected;

    ChangeSplitter(PullRequestDependencies parts) {
        this.parts = parts;
        this.affected = parts.stacks();
    }

    /** The facts for the flow, the member changes, and their part of the status. */
    public record Observation(SplitView facts, List<InfrastructureChange> members, Consumer<ChangeStatus> report) {
        public static final Observation NONE = withoutMembers(Optional.empty());

        private static Observation withoutMembers(Optional<String> merged) {
            return new Observation(
                    new SplitView(false, merged, new LazyFact<>(Optional::empty)), List.of(), status -> {});
        }
    }

    /** @param unplanned the change commit, if the branch is valid and no plan run has started */
    public Observation observe(ChangeContext context, Optional<String> unplanned) {
        ChangeStatus status = context.change().getStatus();
        if (status.phase == Phase.Superseded && ChangeConditions.isMergedByMembers(status)) {
            return Observation.withoutMembers(Optional.of(SplitStatus.merged(status.members)));
        }
        boolean split = ParentChanges.isSplit(context.change());
        if (status.phase != Phase.Planning || !(split || SplitRules.maySplit(context))) {
            return Observation.NONE;
        }
        SplitStatus members = members(context);
        LazyFact<Optional<SplitStatus.Report>> report = new LazyFact<>(
                () -> stacks(context, members, unplanned).map(stacks -> members.report(context, stacks)));
        Optional<String> merged =
                members.isMerged() ? report.get().map(it -> SplitStatus.merged(it.entries())) : Optional.empty();
        return new Observation(
                new SplitView(split, merged, new LazyFact<>(() -> report.get().map(SplitStatus.Report::waiting))),
                members.changes(),
                it -> report.get().orElseThrow().write(it));
    }

    /** After the first apply, some edits are on the base branch, or will be. Building the change again would refuse them. */
    private Optional<List<String>> stacks(ChangeContext context, SplitStatus members, Optional<String> unplanned) {
        return members.hasStarted()
                ? Optional.of(members.lastStacks())
                : unplanned
                        .filter(any -> SplitRules.maySplit(context))
                        .flatMap(commit -> select(context, commit, Optional.empty(), true))
                        .map(StackSelection::group);
    }

    /** Whether this commit of the change would be planned for several stacks. */
    public boolean splits(ChangeContext context, String commit) {
        return SplitRules.maySplit(context)
                && (!SplitRules.editedRoots(context, commit).isEmpty()
                        || select(context, commit, Optional.empty(), true).isPresent());
    }

    /** Withdraws the members of a change that ends before they are merged. */
    public void end(Observation seen) {
        seen.members().forEach(member -> parts.writer().withdraw(member, WithdrawalReason.Cause.PARENT_ENDED));
    }

    /** Withdraws the members of a change whose new edits affect one stack. */
    public void unsplit(Observation seen) {
        seen.members().forEach(member -> parts.writer().withdraw(member, WithdrawalReason.Cause.NEW_COMMIT));
    }

    SplitStatus members(ChangeContext context) {
        ChangeStatus status = context.change().getStatus();
        return new SplitStatus(
                Objects.requireNonNullElse(status.members, List.of()),
                status.members == null || status.pullRequest == null || status.pullRequest.number == null
                        ? List.of()
                        : parts.sources().all(context, status.pullRequest.number).stream()
                                .filter(member -> isMember(context, member))
                                .toList());
    }

    /** A pull request also has the members of the revisions before this change. */
    static boolean isMember(ChangeContext context, InfrastructureChange member) {
        return ParentChanges.of(member)
                .filter(parent -> parent.uid.equals(context.uid()))
                .isPresent();
    }

    /**
     * The stacks for the next members; empty if there is nothing to plan together.
     *
     * @param withOwn whether the named stack, and those with an edit in their folder, are planned even if they use no edited file
     */
    Optional<StackSelection> select(ChangeContext context, String commit, Optional<ChangeGroup> last, boolean withOwn) {
        Set<String> always = new HashSet<>();
        if (withOwn) {
            always.add(context.stack());
            always.addAll(SplitRules.editedRoots(context, commit));
        }
        return context.refs()
                .at(context.baseRef())
                .flatMap(base -> context.pullRequestCommits()
                        .pending(commit)
                        .flatMap(edited -> StackSelection.of(
                                affected.of(context, base, commit, edited, always),
                                last,
                                name -> affected.installed(context, name),
                                SplitRules::takesPart,
                                (stacks, left) -> PlanGroup.together(
                                        stacks, left, context.settings().observes())))
                        .filter(selection -> selection.group().containsAll(always)));
    }
}
