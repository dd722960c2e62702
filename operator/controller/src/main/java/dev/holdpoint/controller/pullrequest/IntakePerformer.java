package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.pullrequest.IntakeFlow;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot;
import dev.holdpoint.core.flow.pullrequest.IntakeStep;
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.PullRequestNotices;
import java.util.List;
import java.util.Optional;

/** Performs the steps of {@link IntakeFlow} for one pull request. */
record IntakePerformer(PullRequestDependencies parts, IntakeObserver seen) {
    /** Returns false if the pull request must be examined again. */
    static boolean run(IntakeObserver seen) {
        IntakeSnapshot snapshot = seen.snapshot();
        return Replies.run(
                        (Replies<IntakeStep> steps) -> IntakeFlow.decide(snapshot, steps),
                        new IntakePerformer(seen.parts, seen)::perform,
                        IntakeStep.Last.class)
                instanceof IntakeStep.Done;
    }

    static CommitStatus status(IntakeStep.SetStatus step, String link) {
        return new CommitStatus(
                switch (step.status()) {
                    case PENDING -> CommitStatus.State.PENDING;
                    case SUCCESS -> CommitStatus.State.SUCCESS;
                    case FAILURE -> CommitStatus.State.FAILURE;
                },
                step.description(),
                link);
    }

    private Reply perform(IntakeStep step) {
        Forge.PullRequest pull = seen.discussion.pull();
        switch (step) {
            case IntakeStep.Action action -> {
                return act(action);
            }
            case IntakeStep.ShowSettings show ->
                seen.subject.get().notice(seen.settings.get().comment(show));
            case IntakeStep.CreateChanges(var byCommand) -> {
                TakenBackEdits.resolve(seen.subject.get());
                planner().plan(seen.commands.get().options().filter(any -> byCommand));
            }
            case IntakeStep.Withdraw(var reason) ->
                seen.subject.get().changes().forEach(change -> parts.writer().withdraw(change, reason));
            case IntakeStep.RejectPlan(var problem) -> parts.commands().rejectPlan(seen.commands.get(), problem);
            case IntakeStep.Explain(var why) -> seen.subject.get().notice(PullRequestNotices.notPlanned(why));
            case IntakeStep.AskPermission(var stack) ->
                seen.subject
                        .get()
                        .notice(PullRequestNotices.needsPermission(
                                        stack,
                                        seen.subject.get().source(),
                                        pull.head().isEmpty())
                                .replace(
                                        PullRequestNotices.marker(stack),
                                        planner().selection().marker()));
            case IntakeStep.SetStatus status -> setStatus(status(status, pull.url()));
            case IntakeStep.Last last -> {}
        }
        return Reply.DONE;
    }

    private Reply act(IntakeStep.Action action) {
        ChangeContext context = seen.discussion.context();
        Forge.PullRequest pull = seen.discussion.pull();
        switch (action) {
            case COMMENT_ON_ROOTS -> seen.edited.get().orElseThrow().roots().comment();
            case EXPLAIN_TAKEN_BACK ->
                seen.subject.get().notice(seen.takenBack.get().orElseThrow().notice());
            case ANSWER_COMMANDS -> parts.commands().answer(seen.commands.get());
            case REQUEST_REVIEWS -> parts.reviewers().requestFromSigners(context, seen.discussion.forge(), pull);
            case COMPLETE_GROUP -> planner().createMissing();
            // The group is read again, because the step before may have completed it.
            case MARK_READY ->
                ChangeGroup.of(seen.subject.get().last().orElseThrow(), parts.changes())
                        .changes()
                        .forEach(parts.sources()::markReady);
            case REPEAT_STATUS -> setStatus(lastStatus(seen.subject.get()));
            case DELETE_BRANCH ->
                context.repository()
                        .push(List.of(new RefMove(
                                RefNames.HEADS + pull.head(), Optional.of(pull.headCommit()), Optional.empty())));
            case MERGE -> {
                return seen.settings.get().merge();
            }
            case UPDATE_BRANCH -> {
                return seen.subject.get().mayPush()
                        ? parts.neutralCommits()
                                .mergeBase(context, pull, pull.headCommit())
                                .reply()
                        : new Reply.Denied("the branch must be up to date");
            }
        }
        return Reply.DONE;
    }

    private static CommitStatus lastStatus(IntakeSubject subject) {
        InfrastructureChange last = subject.last().orElseThrow();
        return ChangeGroup.isMember(last)
                ? GroupDisplay.status(
                        GroupDisplay.text(
                                subject.context().with(last),
                                subject.discussion().forge(),
                                subject.group().orElseThrow(),
                                ""),
                        subject.pull())
                : PullRequestDisplay.statusOf(last, subject.pull());
    }

    private void setStatus(CommitStatus status) {
        Forge.PullRequest pull = seen.discussion.pull();
        parts.display().status(seen.discussion.context(), seen.discussion.forge(), pull, pull.headCommit(), status);
    }

    private PullRequestPlanner planner() {
        return seen.planner.get().orElseThrow();
    }
}
