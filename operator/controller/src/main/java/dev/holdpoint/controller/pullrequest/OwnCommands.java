package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.controller.unapplied.UnappliedChanges;
import dev.holdpoint.ports.ChangeOrigin;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.review.text.PullRequestNotices.Problem;
import java.util.List;
import java.util.Optional;

/** Answers the commands on a pull request that Holdpoint opened itself. */
record OwnCommands(CommentCommands commands, UnappliedChanges unapplied) {
    /** Returns whether a command has handed the change's commits to another change. */
    boolean answer(Discussion discussion) {
        InfrastructureChange change = discussion.context().change();
        Optional<CommentCommand> plan = commands.carryOut(
                discussion,
                CommentCommands.read(discussion),
                List.of(change),
                List.of(discussion.context().stack()));
        if (plan.isEmpty()) {
            return false;
        }
        ChangeOrigin origin = ChangeOrigin.of(change);
        if (!(origin instanceof ChangeOrigin.Unapplied)) {
            commands.reject(
                    discussion,
                    plan.get(),
                    origin instanceof ChangeOrigin.PullRequest ? Problem.ON_ORIGINAL : Problem.AUTOMATIC);
            return false;
        }
        if (plan.get().request() instanceof CommentCommand.Plan asked
                && !asked.scope().isWhole()) {
            commands.reject(discussion, plan.get(), Problem.NO_OPTIONS);
            return false;
        }
        commands.reply(
                discussion,
                plan.get(),
                () -> unapplied
                        .reopen(change)
                        .map(next ->
                                PullRequestNotices.plannedAs(next.getMetadata().getName()))
                        .orElse(PullRequestNotices.reply(Problem.NOTHING_UNAPPLIED, "")));
        return true;
    }
}
