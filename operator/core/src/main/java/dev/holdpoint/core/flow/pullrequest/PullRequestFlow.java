package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind.Linked;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind.Parent;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind.Source;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind.Split;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.DraftMark;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Action;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Comment;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Release;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Stall;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Wait;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.Withdraw;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep.WithdrawGroup;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason.Cause;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides how a change is shown on its pull request, and what people's actions there mean for the change. */
public final class PullRequestFlow {
    private final PullRequestSnapshot seen;
    private final PullRequestSnapshot.Change change;
    private final Replies<PullRequestStep> steps;
    private final ClosedFlow closed;
    private final ConclusionFlow conclusion;

    private PullRequestFlow(PullRequestSnapshot seen, Replies<PullRequestStep> steps) {
        this.seen = seen;
        this.change = seen.change();
        this.steps = steps;
        this.closed = new ClosedFlow(seen, steps);
        this.conclusion = new ConclusionFlow(seen, steps, closed);
    }

    /** Decides the one next step. */
    public static PullRequestStep decide(PullRequestSnapshot seen, Replies<PullRequestStep> steps) {
        PullRequestFlow flow = new PullRequestFlow(seen, steps);
        if (!seen.recorded()) {
            return flow.open();
        }
        return switch (seen.kind()) {
            case Source source -> flow.source(source);
            case Linked linked -> flow.linked(linked);
            case Split split -> flow.unlessRevised(() -> flow.split(split));
            case PullRequestKind.Proposed proposed -> flow.unlessRevised(flow::own);
            case PullRequestKind.Unapplied unapplied -> flow.unlessRevised(flow::own);
        };
    }

    private PullRequestStep open() {
        if (seen.kind() instanceof Source) {
            // A change can end before it was ever shown. An open pull request must still say so.
            return change.phase().isEnd() && !seen.pull().state().isOpen()
                    ? Release.of(seen.pull().state())
                    : opened();
        }
        // A revision may be pending for long, and the version that it replaces must not be applied meanwhile.
        if (change.uninvited()
                || (change.phase() == FlowPhase.PENDING
                        && seen.others().predecessor().get() != PullRequestSnapshot.Predecessor.RETRIED)) {
            return Wait.IDLE;
        }
        return switch (seen.others().predecessor().get()) {
            case RETRIED -> steps.take(Action.END_RETRY).end(Wait.SOON);
            case ENDING -> Wait.SOON;
            case ENDED -> steps.take(Action.INHERIT).then(this::opened);
            case NONE ->
                steps.ask(
                        Action.OPEN,
                        reply -> reply instanceof Reply.Done
                                ? opened()
                                : steps.takeIf(reply instanceof Reply.Denied, Action.CLOSE)
                                        .end(Wait.SOON));
        };
    }

    private PullRequestStep opened() {
        return steps.take(Action.RECORD_NUMBER).end(Wait.AT_ONCE);
    }

    /** The earlier comment stays, so that the discussion keeps its subject, but must not go on asking for approvals. */
    private PullRequestStep unlessRevised(Supplier<PullRequestStep> otherwise) {
        if (!seen.pull().state().isOpen()) {
            return otherwise.get();
        }
        Replies.Sequence<PullRequestStep> finish = steps.takeIf(!(seen.kind() instanceof Split), Action.FINISH_COMMENT);
        return switch (seen.others().revision().get()) {
            case NONE -> otherwise.get();
            case STARTING -> Wait.SOON;
            case QUEUED -> finish.end(Wait.LATER);
            case TOOK_OVER -> finish.end(Release.AS_DETACHED);
            case ELSEWHERE -> conclusion.revisedElsewhere();
        };
    }

    private PullRequestStep own() {
        if (change.phase().isEnd()) {
            return conclusion.own();
        }
        return seen.pull().state() == PullState.OPEN
                ? markDraft().then(this::show)
                : closed.withdraw(seen.pull()).end(Wait.IDLE);
    }

    /** A person may mark a draft to hold the apply, so Holdpoint neither takes over nor removes that mark. */
    private Replies.Sequence<PullRequestStep> markDraft() {
        return steps.takeIf(
                change.mark() == (change.draft() ? DraftMark.NOBODY : DraftMark.HOLDPOINT),
                new PullRequestStep.SetDraft(change.draft()));
    }

    /** A group is withdrawn as a whole. A parent withdraws its members itself, unless it was deleted or its settings are not in force. */
    private PullRequestStep source(Source source) {
        return steps.takeIf(change.withdrawal().filter(any -> source.grouped()).map(WithdrawGroup::new))
                .takeIf(
                        source.parent() == Parent.ENDED
                                && change.phase() != FlowPhase.APPLYING
                                && !change.phase().isEnd(),
                        new Withdraw(Cause.PARENT_ENDED))
                .then(() -> {
                    if (change.phase().isEnd()) {
                        return conclusion.source(source);
                    }
                    if (seen.pull().state() != PullState.OPEN) {
                        return closed.withdraw(seen.pull()).end(Wait.IDLE);
                    }
                    return seen.isReplaced() ? Wait.IDLE : show();
                });
    }

    private PullRequestStep linked(Linked linked) {
        PullRequestSnapshot.Pull source = linked.source();
        return closed.withdraw(source)
                .then(() -> source.state() == PullState.ABSENT || seen.isReplaced()
                        ? own()
                        : steps.take(Action.COMMENT_ON_SOURCE)
                                .takeIf(!change.isAppliedInFull(), Action.SET_SOURCE_STATUS)
                                .then(() -> conclusion.linkedSource(linked, this::own)));
    }

    private PullRequestStep split(Split split) {
        PullState state = seen.pull().state();
        if (change.phase().isEnd()) {
            return seen.others().newer().get()
                    ? steps.takeIf(state.isOpen(), Action.CLOSE)
                            .end(state == PullState.MERGED ? Release.AS_MERGED : Release.AS_CLOSED)
                    : conclusion.own();
        }
        // A person's withdrawal of the members ends their parent too.
        Optional<WithdrawalReason> ofMembers = split.withdrawals().get().stream()
                .filter(reason -> reason != Cause.NEW_COMMIT && reason != Cause.PLANNED_AGAIN)
                .findFirst();
        if (ofMembers.isPresent()) {
            return steps.take(new Withdraw(ofMembers.get())).end(Wait.IDLE);
        }
        if (state == PullState.MERGED && split.started().get()) {
            return Wait.IDLE;
        }
        if (state != PullState.OPEN || change.withdrawal().isPresent()) {
            return closed.withdraw(seen.pull()).end(Wait.IDLE);
        }
        Optional<String> moved = split.movedRef().get();
        if (moved.isEmpty()) {
            return markDraft()
                    .take(Action.PLAN_MEMBERS)
                    .take(Action.READ_FEEDBACK)
                    .end(Wait.IDLE);
        }
        // Before the first apply, the controller builds the branch again.
        return split.started().get()
                ? new Stall(
                        "somebody moved " + moved.get()
                                + " after the first apply; withdraw this change, and open a new one for the stacks that are left")
                : Wait.SOON;
    }

    /** The comment comes first: a page with a new head must never show an older plan. */
    private PullRequestStep show() {
        return steps.take(new Comment(""))
                .takeIf(seen.kind() instanceof Source && seen.planned().get(), Action.RECORD_SHOWN)
                .then(() -> {
                    if (seen.kind() instanceof Source source && source.parent() == Parent.NONE) {
                        // The status of a later commit is not this change's to set.
                        return seen.pull().hasEdits().get() ? bindReviews() : moved();
                    }
                    return steps.ask(Action.PUSH_EDITS, reply -> reply instanceof Reply.Done ? bindReviews() : moved());
                });
    }

    private PullRequestStep bindReviews() {
        if (!seen.planned().get()) {
            return report();
        }
        return steps.ask(Action.PUSH_PLAN_COMMIT, reply -> {
            if (reply instanceof Reply.Denied(var why)) {
                return seen.kind() instanceof Source
                        ? steps.take(Action.LINK).end(Wait.AT_ONCE)
                        : new Stall("the plan cannot be pushed to the pull request's branch: " + why
                                + "; allow the operator's account to push there, or open a new change");
            }
            return reply instanceof Reply.Done ? report() : moved();
        });
    }

    /** If the branch cannot be updated, the attestor asks a person to do it. */
    private PullRequestStep report() {
        return steps.takeIf(change.awaitsUpdate(), Action.UPDATE_BRANCH)
                .take(Action.SET_STATUS)
                .takeIf(
                        (change.phase() == FlowPhase.AWAITING_APPROVAL || change.phase() == FlowPhase.REJECTED)
                                && seen.planned().get(),
                        Action.REQUEST_REVIEWS)
                .takeIf(change.phase() == FlowPhase.APPLYING, Action.ANSWER_LATE_REVIEWS)
                .take(Action.READ_FEEDBACK)
                .then(() -> answer(change.awaitsUpdate() ? Wait.LATER : Wait.IDLE));
    }

    private PullRequestStep moved() {
        return seen.kind() instanceof Source ? steps.take(Action.RECHECK).end(Wait.LATER) : answer(Wait.SOON);
    }

    /** The intake answers the commands on a source pull request. */
    private PullRequestStep answer(Wait wait) {
        return seen.kind() instanceof Source
                ? wait
                : CommandFlow.onOwn(seen, steps).end(wait);
    }
}
