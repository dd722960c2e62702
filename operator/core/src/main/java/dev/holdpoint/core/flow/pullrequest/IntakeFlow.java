package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Edits;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Latest;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Origin;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.Action;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.RejectPlan;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.SetStatus;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.Status;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.Withdraw;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason.Cause;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Decides what a pull request needs: new changes, an approver's permission, or only a status. */
public final class IntakeFlow {
    private static final IntakeStep DONE = new IntakeStep.Done();
    private static final String NO_STACK = "No stack is affected";
    private static final String NOTHING_LEFT = "Nothing is left to apply";

    private final IntakeSnapshot seen;
    private final Replies<IntakeStep> steps;

    private IntakeFlow(IntakeSnapshot seen, Replies<IntakeStep> steps) {
        this.seen = seen;
        this.steps = steps;
    }

    /** Decides the one next step. */
    public static IntakeStep decide(IntakeSnapshot seen, Replies<IntakeStep> steps) {
        if (seen.state() != PullState.OPEN) {
            return steps.takeIf(
                            seen.origin() instanceof Origin.SettingsDraft
                                    && !seen.state().isOpen(),
                            Action.DELETE_BRANCH)
                    .end(DONE);
        }
        IntakeFlow flow = new IntakeFlow(seen, steps);
        return switch (seen.origin()) {
            case Origin.Change change -> DONE;
            case Origin.Unplanned unplanned -> flow.unplanned(unplanned);
            case Origin.Split split -> flow.split(split);
            case Origin.Author author -> flow.examine();
            case Origin.SettingsDraft draft -> flow.examine();
            case Origin.Retry retry -> flow.examine();
        };
    }

    /** The status of a merge queue's commit, which is on no pull request. */
    public static SetStatus queued(IntakeSnapshot.Unapplied unapplied) {
        return unapplied == IntakeSnapshot.Unapplied.NONE
                ? new SetStatus(Status.SUCCESS, NOTHING_LEFT)
                : new SetStatus(Status.FAILURE, "Has edits of a stack that are not applied");
    }

    private IntakeStep unplanned(Origin.Unplanned origin) {
        return switch (origin.unapplied().get()) {
            case NONE -> status(Status.SUCCESS, NO_STACK);
            case OBSERVED ->
                status(
                        Status.PENDING,
                        "Not planned: "
                                + (origin.ownAccount()
                                        ? "Holdpoint's own account opened this pull request"
                                        : "no stack has the trigger PullRequest"));
            case ENFORCED -> DONE;
        };
    }

    private IntakeStep split(Origin.Split split) {
        return steps.take(Action.ANSWER_COMMANDS)
                .then(() -> split.wanted().get()
                                && !latestIs(Latest::applying)
                                && seen.edits().get() instanceof Edits.Stacks stacks
                        ? plan(stacks)
                        : DONE);
    }

    private IntakeStep examine() {
        return switch (seen.edits().get()) {
            case Edits.Unreadable(var why) -> notPlanned(why);
            case Edits.TakenBack takenBack -> unlessApplying(this::takenBack);
            case Edits.Stacks stacks -> unlessApplying(() -> plan(stacks));
            case Edits.OtherStack(var name) ->
                nothingToPlan(Status.PENDING, "Edits the stack " + name + ", which does not plan pull requests");
            case Edits.Settings settings -> withoutPlan(new SettingsFlow(seen, settings, steps)::decide);
            case Edits.RemovedRoot root ->
                nothingToPlan(Status.PENDING, "Renames or deletes a stack's root module; see Holdpoint's comment");
            case Edits.NewRoot root ->
                nothingToPlan(Status.PENDING, "Adds a root module that has no stack; see Holdpoint's comment");
            case Edits.NoStack none
            when none.changeCommit() ->
                nothingToPlan(Status.FAILURE, "Has a commit of a Holdpoint change; squash or close this branch");
            case Edits.NoStack none
            when none.reviewFiles() -> nothingToPlan(Status.FAILURE, "Delete the folder .holdpoint from this branch");
            case Edits.NoStack none ->
                nothingToPlan(Status.SUCCESS, seen.latest().get().isPresent() ? NOTHING_LEFT : NO_STACK);
        };
    }

    /** After a push, the stacks of a group that have not started can no longer be applied, and the merge must not wait for them. */
    private IntakeStep unlessApplying(Supplier<IntakeStep> next) {
        return steps.take(Action.COMMENT_ON_ROOTS)
                .take(Action.ANSWER_COMMANDS)
                .then(() -> latestIs(Latest::applying)
                        ? steps.takeIf(latestIs(it -> it.grouped() && !it.sameCommit()), new Withdraw(Cause.NEW_COMMIT))
                                .end(DONE)
                        : next.get());
    }

    private IntakeStep takenBack() {
        return steps.take(new Withdraw(Cause.NEW_COMMIT))
                .take(Action.EXPLAIN_TAKEN_BACK)
                .takeIf(seen.command().get().isPresent(), new RejectPlan(CommandProblem.TAKEN_BACK))
                .end(status(Status.FAILURE, "Takes back applied edits; see Holdpoint's comment"));
    }

    private IntakeStep nothingToPlan(Status status, String description) {
        return withoutPlan(() -> status(status, description));
    }

    private IntakeStep withoutPlan(Supplier<IntakeStep> next) {
        return unlessApplying(
                () -> steps.takeIf(seen.command().get().isPresent(), new RejectPlan(CommandProblem.NO_STACK))
                        .take(new Withdraw(Cause.NO_EDITS))
                        .then(next));
    }

    private IntakeStep plan(Edits.Stacks stacks) {
        Optional<CommandProblem> problem =
                seen.command().get().flatMap(command -> CommandFlow.problem(command, stacks));
        return steps.takeIf(problem.map(RejectPlan::new))
                .then(() -> seen.command().get().isPresent() && problem.isEmpty()
                        ? create(stacks, true)
                        : planUnasked(stacks));
    }

    private IntakeStep planUnasked(Edits.Stacks stacks) {
        boolean first = seen.latest().get().isEmpty();
        if (first && seen.origin() instanceof Origin.Retry) {
            return DONE;
        }
        if (first && seen.draft() && seen.origin() instanceof Origin.Author) {
            return status(Status.PENDING, "Planned when the draft is ready for review");
        }
        boolean covered =
                latestIs(it -> it.sameCommit() && it.withdrawals().stream().noneMatch(WithdrawalReason::isInterruption))
                        && (seen.draft() || !latestIs(it -> it.drafts() == IntakeSnapshot.Drafts.ENDED))
                        && stacks.current().get();
        return covered
                ? steps.takeIf(stacks.grouped(), Action.COMPLETE_GROUP)
                        .takeIf(
                                !seen.draft() && latestIs(it -> it.drafts() == IntakeSnapshot.Drafts.OPEN),
                                Action.MARK_READY)
                        .takeIf(latestIs(Latest::abandoned), Action.REPEAT_STATUS)
                        .end(DONE)
                : create(stacks, false);
    }

    private IntakeStep create(Edits.Stacks stacks, boolean byCommand) {
        Optional<String> limit = stacks.overLimit().get();
        if (limit.isPresent()) {
            return notPlanned(limit.get());
        }
        Optional<String> forbidden = stacks.forbidden().get();
        return forbidden.isEmpty()
                ? steps.take(new IntakeStep.CreateChanges(byCommand)).end(DONE)
                : steps.takeIf(byCommand, new RejectPlan(CommandProblem.NOT_ALLOWED))
                        .take(new Withdraw(Cause.NEW_COMMIT))
                        .take(new IntakeStep.AskPermission(forbidden.get()))
                        .end(status(Status.PENDING, "Waiting for an approver to allow the plan"));
    }

    private IntakeStep notPlanned(String why) {
        return steps.takeIf(!latestIs(Latest::applying), new Withdraw(Cause.NEW_COMMIT))
                .take(new IntakeStep.Explain(why))
                .end(status(Status.FAILURE, "Not planned"));
    }

    private IntakeStep status(Status status, String description) {
        return steps.take(new SetStatus(status, description)).end(DONE);
    }

    private boolean latestIs(Predicate<Latest> test) {
        return seen.latest().get().filter(test).isPresent();
    }
}
