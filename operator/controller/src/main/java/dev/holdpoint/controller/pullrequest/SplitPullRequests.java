package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the members of a split change from its pull request. The members write the comment and the status. */
record SplitPullRequests(PullRequestDependencies parts, ChangeSplitter splitter) {
    static final String PARENT_ENDED = "the change that it was split from has ended";

    /** The members' progress updates the change's status, which wakes it. */
    Duration update(ChangeContext context, Forge forge, Optional<Forge.PullRequest> found) {
        InfrastructureChange change = context.change();
        long number = change.getStatus().pullRequest.number;
        Optional<ChangeGroup> last =
                parts.sources().last(context, number).map(it -> ChangeGroup.of(it, parts.changes()));
        boolean started = splitter.members(context).hasStarted();
        Optional<Forge.PullRequest> open = found.filter(pull -> pull.state() == PullRequestState.Open);
        Optional<String> withdrawal = last.filter(group ->
                        ChangeSplitter.isMember(context, group.changes().getFirst()))
                .flatMap(SplitPullRequests::withdrawal);
        if (withdrawal.isEmpty()
                && open.isEmpty()
                && !(started
                        && found.filter(pull -> pull.state() == PullRequestState.Merged)
                                .isPresent())) {
            withdrawal = parts.handMerges().withdrawal(context, found);
        }
        withdrawal.ifPresent(reason -> parts.writer().withdraw(change, reason));
        if (withdrawal.isPresent()
                || open.isEmpty()
                || Withdrawals.reason(change).isPresent()) {
            return RequeueIntervals.IDLE;
        }
        String commit = change.getStatus().branch.changeCommit;
        if (context.refs()
                .at(context.changeRefName())
                .filter(head -> head.equals(commit)
                        || context.pullRequestCommits().source(head).equals(commit))
                .isEmpty()) {
            if (started) {
                throw new Stalled("somebody moved " + context.changeRefName() + " after the first apply; withdraw"
                        + " this change, and open a new one for the stacks that are left");
            }
            // The controller builds the branch again.
            return RequeueIntervals.AGAIN;
        }
        Discussion discussion = new Discussion(context, forge, open.get());
        plan(discussion, commit, last, started);
        parts.writer().resolved(change, Feedback.read(discussion));
        return RequeueIntervals.IDLE;
    }

    /** A person's withdrawal of the members ends their parent too. */
    private static Optional<String> withdrawal(ChangeGroup members) {
        return members.changes().stream()
                .flatMap(member -> Withdrawals.reason(member).stream())
                .filter(reason -> !reason.equals(SourcePullRequests.NEW_COMMIT)
                        && !reason.equals(PullRequestPlanner.PLANNED_AGAIN))
                .findFirst();
    }

    private void plan(Discussion discussion, String commit, Optional<ChangeGroup> last, boolean started) {
        ChangeContext context = discussion.context();
        List<CommentCommand> commands = CommentCommands.read(discussion);
        Optional<CommentCommand> asked = parts.commands()
                .carryOut(
                        discussion,
                        commands,
                        Stream.concat(last.stream().flatMap(it -> it.changes().stream()), Stream.of(context.change()))
                                .toList(),
                        last.map(ChangeGroup::stacks).orElse(List.of(context.stack())));
        IntakeSubject subject = new IntakeSubject(parts, discussion, commit, last, Optional.empty(), true);
        // A command may just have withdrawn the change.
        boolean wanted = parts.changes()
                .byUid(context.uid())
                .filter(it -> Withdrawals.reason(it).isEmpty())
                .isPresent();
        if (wanted && !subject.isBeingApplied()) {
            splitter.select(context, commit, last, !started)
                    .ifPresent(selection ->
                            new PullRequestPlanner(parts, subject, selection, commands).plan(asked, () -> true));
        }
    }

    /** Closes the pull request of a change that has ended, and returns its final state. */
    static PullRequestState close(Forge forge, Optional<Forge.PullRequest> pull) {
        pull.filter(it -> it.state() == PullRequestState.Open).ifPresent(it -> forge.close(it.number()));
        return pull.map(Forge.PullRequest::state)
                .filter(PullRequestState.Merged::equals)
                .orElse(PullRequestState.Closed);
    }
}
