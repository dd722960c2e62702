package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Action;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.RejectPlan;
import java.util.List;
import java.util.Optional;

/** Decides whether a command can be carried out on its pull request. */
public final class CommandFlow {
    private CommandFlow() {}

    /** Answers the commands on a pull request that Holdpoint opened. */
    static Replies.Sequence<PullRequestStep> onOwn(PullRequestSnapshot seen, Replies<PullRequestStep> steps) {
        Replies.Sequence<PullRequestStep> answered = steps.take(Action.ANSWER_COMMANDS);
        return seen.command()
                .get()
                .map(command -> answered.take(plan(seen.kind(), command)))
                .orElse(answered);
    }

    private static PullRequestStep plan(PullRequestKind kind, PlanCommand command) {
        if (command.refreshes()) {
            return Action.PLAN_OUTDATED;
        }
        if (kind instanceof PullRequestKind.Unapplied) {
            return command.scoped() ? new RejectPlan(CommandProblem.NO_OPTIONS) : Action.PLAN_UNAPPLIED;
        }
        return new RejectPlan(
                kind instanceof PullRequestKind.Linked ? CommandProblem.ON_ORIGINAL : CommandProblem.AUTOMATIC);
    }

    /** Why the command does not fit the stacks that a pull request edits. */
    static Optional<CommandProblem> problem(PlanCommand command, IntakeSnapshot.Edits.Stacks stacks) {
        if (command.otherCommit()) {
            return Optional.of(CommandProblem.OTHER_COMMIT);
        }
        if (stacks.count() > 1 && command.replaces()) {
            return Optional.of(CommandProblem.NO_REPLACE);
        }
        return stacks.grouped() && command.scoped() ? Optional.of(CommandProblem.SEVERAL_STACKS) : Optional.empty();
    }

    /**
     * A commit that waits for permission, as one commenter meets it.
     *
     * @param byComment false if only a signed tag can allow it
     */
    public record Awaited(boolean named, boolean byComment, boolean eligible) {
        /** Why the comment does not allow this commit. */
        public Optional<CommandProblem> problem() {
            if (!named) {
                return Optional.of(CommandProblem.OTHER_COMMIT);
            }
            if (!byComment) {
                return Optional.of(CommandProblem.TAG_ONLY);
            }
            return eligible ? Optional.empty() : Optional.of(CommandProblem.NOT_ELIGIBLE);
        }
    }

    /** Why {@code allow} is rejected; empty if it is carried out for at least one of the commits. */
    public static Optional<CommandProblem> allow(List<Awaited> commits) {
        if (commits.isEmpty()) {
            return Optional.of(CommandProblem.NOTHING_TO_ALLOW);
        }
        return commits.stream().anyMatch(it -> it.problem().isEmpty())
                ? Optional.empty()
                : commits.stream()
                        .filter(Awaited::named)
                        .findFirst()
                        .orElse(commits.getFirst())
                        .problem();
    }

    /**
     * Why {@code stop} is rejected.
     *
     * @param foreign how many of the applies are on stacks that the commenter may not approve
     */
    public static Optional<CommandProblem> stop(int applies, int foreign) {
        if (applies == 0) {
            return Optional.of(CommandProblem.NOTHING_TO_STOP);
        }
        return foreign < applies ? Optional.empty() : Optional.of(CommandProblem.MAY_NOT_STOP);
    }
}
