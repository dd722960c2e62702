package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.review.text.GroupText;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.review.text.PullRequestText;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Shows a change on the ordinary pull request that it came from. Holdpoint never closes that pull request or rewrites its branch. */
final class SourcePullRequests {
    static final String CLOSED = "the pull request was closed";
    static final String RETARGETED = "the pull request has another base branch now";
    static final String NEW_COMMIT = "a new commit was pushed";
    static final String NO_EDITS = "the pull request no longer edits this stack";

    /** Withdrawals after which the same commit is planned again if it comes back. */
    static final Set<String> INTERRUPTIONS = Set.of(CLOSED, RETARGETED, NEW_COMMIT, NO_EDITS);

    private final PullRequestDependencies parts;
    private final IntakeQueue intake;
    private final GroupDisplay groups;

    SourcePullRequests(PullRequestDependencies parts, IntakeQueue intake) {
        this.parts = parts;
        this.intake = intake;
        this.groups = new GroupDisplay(parts.changes(), parts.display());
    }

    /** Whether the plan is shown on the source pull request, and not on one of Holdpoint's own. */
    static boolean showsPlan(InfrastructureChange change) {
        PullRequestSource source = change.getSpec().source.pullRequest;
        PullRequestStatus status = change.getStatus().pullRequest;
        return source != null && source.branch != null && (status == null || !Objects.equals(status.linked, true));
    }

    private static PullRequestSource source(ChangeContext context) {
        return context.change().getSpec().source.pullRequest;
    }

    Duration reconcile(ChangeContext context, Forge forge) {
        InfrastructureChange change = context.change();
        long number = source(context).number;
        parts.poller().watch(change, forge, number);
        Optional<Forge.PullRequest> pull = forge.get(number);
        if (change.getStatus().pullRequest == null || change.getStatus().pullRequest.number == null) {
            parts.writer().resolved(change, it -> {
                it.number = number;
                it.url = pull.map(Forge.PullRequest::url).orElse(null);
                it.state = PullRequestState.Open;
            });
            return RequeueIntervals.AT_ONCE;
        }
        withdrawGroup(change);
        withdrawOrphan(change);
        if (Phases.stage(change.getStatus().phase).isEnd()) {
            return finish(context, forge, pull);
        }
        if (isWithdrawn(context, pull) || !isLast(context)) {
            return RequeueIntervals.IDLE;
        }
        return update(context, forge, pull.orElseThrow());
    }

    /** A group is withdrawn as a whole, whichever of its changes a command or a person names. */
    private void withdrawGroup(InfrastructureChange change) {
        if (ChangeGroup.isMember(change)) {
            Withdrawals.reason(change)
                    .ifPresent(reason -> ChangeGroup.of(change, parts.changes()).changes().stream()
                            .filter(other -> Withdrawals.reason(other).isEmpty())
                            .forEach(other -> parts.writer().withdraw(other, reason)));
        }
    }

    /** The parent withdraws its members itself, unless it was deleted or its stack's settings are not in force. */
    private void withdrawOrphan(InfrastructureChange change) {
        ParentChanges.of(change)
                .filter(parent -> parts.changes()
                        .find(parent.namespace, parent.name)
                        .filter(it -> it.getMetadata().getUid().equals(parent.uid)
                                && Withdrawals.reason(it).isEmpty()
                                && !Phases.stage(ChangeGroup.phase(it)).isEnd())
                        .isEmpty())
                .ifPresent(parent -> parts.writer().withdraw(change, SplitPullRequests.PARENT_ENDED));
    }

    private long show(ChangeContext context, Forge forge, Forge.PullRequest pull, String note, Optional<String> head) {
        return ChangeGroup.isMember(context.change())
                ? groups.show(context, forge, pull, note, head)
                : parts.display().show(context, forge, pull, note, head);
    }

    /** Withdraws the change if its pull request is no longer open against the base branch. */
    private boolean isWithdrawn(ChangeContext context, Optional<Forge.PullRequest> pull) {
        Optional<Forge.PullRequest> open = pull.filter(it -> it.state() == PullRequestState.Open);
        if (open.filter(it -> context.baseRef().equals("refs/heads/" + it.base()))
                .isPresent()) {
            return false;
        }
        Optional<String> reason =
                open.isPresent() ? Optional.of(RETARGETED) : parts.handMerges().withdrawal(context, pull);
        parts.writer()
                .resolved(
                        context.change(),
                        it -> it.withdrawal = it.withdrawal != null ? it.withdrawal : reason.orElse(null));
        return true;
    }

    private boolean isLast(ChangeContext context) {
        return parts.sources()
                .last(context, source(context).number)
                .map(last -> ChangeGroup.isMember(context.change())
                        ? last.getSpec().source.pullRequest.sequence.equals(source(context).sequence)
                        : last.getMetadata().getUid().equals(context.uid()))
                .orElse(true);
    }

    /** Whether the intake has put a notice in the place of this change's comment, and has set the status. */
    private static boolean isOutdated(ChangeContext context) {
        return Withdrawals.reason(context.change()).filter(NEW_COMMIT::equals).isPresent();
    }

    /** Empty if there is no preview to show yet. */
    private Optional<SourceBranch.Result> showPreview(ChangeContext context) {
        ChangeStatus status = context.change().getStatus();
        SourceBranch branch = new SourceBranch(
                context, source(context).branch, parts.operator(), parts.ports().clock());
        if (ChangeGroup.isMember(context.change())) {
            return groups.showPreviews(context, branch);
        }
        if (status.phase != Phase.AwaitingApproval
                || !context.repository().contains(status.plan.head, status.plan.head)) {
            return Optional.empty();
        }
        String message = "Add the review of " + context.stack() + ", round " + status.round
                + "\n\nHoldpoint-Change-UID: " + context.uid();
        return Optional.of(branch.showPreviewOf(status.plan.head, source(context).commit, message));
    }

    private Duration update(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        Optional<String> shown = Optional.empty();
        if (isOutdated(context)) {
            return RequeueIntervals.IDLE;
        }
        // The preview comes first: a review counts only for the commit that has it.
        Optional<SourceBranch.Result> pushed = showPreview(context);
        if (pushed.isPresent()) {
            switch (pushed.get()) {
                case SourceBranch.Result.At(var head) -> shown = Optional.of(head);
                case SourceBranch.Result.Moved moved -> {
                    recheck(context);
                    return RequeueIntervals.BEHIND;
                }
                case SourceBranch.Result.Denied denied -> {
                    if (ChangeGroup.isMember(context.change())) {
                        parts.display()
                                .notice(
                                        forge,
                                        pull.number(),
                                        GroupText.linked(GroupDisplay.followUp(context.change())));
                    }
                    parts.writer().resolved(context.change(), SourcePullRequests::toLinked);
                    return RequeueIntervals.AT_ONCE;
                }
            }
        }
        long comment = show(context, forge, pull, "", shown.or(() -> ownHead(context, pull)));
        Optional<Integer> requested =
                shown.isEmpty() ? Optional.empty() : ReviewerRequests.request(context, forge, pull.number(), shown);
        parts.writer().resolved(context.change(), it -> {
            it.comment = comment;
            requested.ifPresent(round -> it.reviewersRound = round);
        });
        return RequeueIntervals.IDLE;
    }

    /** The pull request's head, if it still has this change's edits. The status of a later commit is not this change's to set. */
    private static Optional<String> ownHead(ChangeContext context, Forge.PullRequest pull) {
        PullRequestSource source = source(context);
        return Optional.of(pull.headCommit())
                .filter(head -> head.equals(source.commit)
                        || (context.repository().holding(context.refs(), source.ref, head) instanceof UntrustedRef.Here
                                && new PullRequestCommits(context.repository())
                                        .source(head)
                                        .equals(source.commit)));
    }

    private static void toLinked(PullRequestStatus status) {
        status.linked = true;
        status.number = null;
        status.url = null;
        status.state = null;
        status.comment = null;
        status.reviewersRound = null;
    }

    private Duration finish(ChangeContext context, Forge forge, Optional<Forge.PullRequest> found) {
        if (found.isEmpty() || !isLast(context) || isOutdated(context)) {
            if (found.isPresent() && ChangeGroup.isMember(context.change())) {
                groups.conclude(context, forge);
            }
            return finished(
                    context, found.isEmpty() ? PullRequestState.Closed : PullRequestState.Detached, Optional.empty());
        }
        Forge.PullRequest pull = found.get();
        ChangeStatus status = context.change().getStatus();
        parts.handMerges().check(context, pull);
        PullRequestState state = pull.state() == PullRequestState.Open ? PullRequestState.Detached : pull.state();
        String note = "";
        if (status.phase == Phase.Applied && pull.state() == PullRequestState.Open) {
            Optional<String> merge = OnBase.since(context, status.branch.changeCommit);
            if (merge.isEmpty()) {
                show(context, forge, pull, "", Optional.empty());
                return RequeueIntervals.IDLE;
            }
            note = "This stack's edits are merged as " + merge.get() + ". The pull request stays open for its other "
                    + (ChangeGroup.isMember(context.change()) ? "stacks and edits." : "edits.");
            if (context.repository().contains(merge.get(), pull.headCommit())) {
                Optional<String> refusal = forge.markMerged(pull.number(), merge.get());
                note = refusal.map(why -> "The edits are merged as " + merge.get() + ". " + why)
                        .orElse("");
                state = refusal.isEmpty() ? PullRequestState.Merged : state;
            }
        }
        boolean merged = status.phase == Phase.Applied && state == PullRequestState.Merged;
        boolean intakeSetsStatus = status.phase == Phase.Applied
                || Withdrawals.reason(context.change()).filter(NO_EDITS::equals).isPresent();
        long comment = show(context, forge, pull, note, intakeSetsStatus ? Optional.empty() : ownHead(context, pull));
        if (merged) {
            parts.display()
                    .status(
                            forge,
                            pull,
                            pull.headCommit(),
                            new Forge.CommitStatus(Forge.CommitStatus.State.SUCCESS, "Applied", pull.url()));
        }
        return finished(context, state, Optional.of(comment));
    }

    private Duration finished(ChangeContext context, PullRequestState state, Optional<Long> comment) {
        parts.poller().forget(context.change());
        parts.writer().resolved(context.change(), it -> {
            it.state = state;
            comment.ifPresent(id -> it.comment = id);
        });
        recheck(context);
        return RequeueIntervals.OVER;
    }

    /** The pull request may have further stacks to plan, or a commit that was pushed during the apply. */
    void recheck(ChangeContext context) {
        if (source(context) != null) {
            intake.recheck(context, source(context).number);
        }
    }

    /** Keeps the source pull request pointing to the one of Holdpoint's own that has the plan. */
    void link(ChangeContext context, Forge forge) {
        PullRequestSource source = source(context);
        ChangeStatus status = context.change().getStatus();
        parts.poller().watch(context.change(), forge, source.number);
        Optional<Forge.PullRequest> pull = forge.get(source.number);
        if (!Phases.stage(status.phase).isEnd()) {
            isWithdrawn(context, pull);
        }
        if (pull.isEmpty() || !isLast(context) || isOutdated(context)) {
            return;
        }
        String summary = new PullRequestText(context.change()).summary();
        parts.display()
                .notice(
                        forge,
                        source.number,
                        PullRequestNotices.linked(
                                context.stack(), summary, status.pullRequest.number, status.pullRequest.url));
        if (status.phase != Phase.Applied) {
            parts.display()
                    .status(
                            forge,
                            pull.get(),
                            source.commit,
                            new Forge.CommitStatus(
                                    PullRequestDisplay.state(status, source.commit), summary, status.pullRequest.url));
        } else if (pull.get().state() == PullRequestState.Open) {
            OnBase.since(context, status.branch.changeCommit)
                    .filter(merge ->
                            context.repository().contains(merge, pull.get().headCommit()))
                    .ifPresent(merge -> forge.markMerged(source.number, merge));
        }
    }
}
