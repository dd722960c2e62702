package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.controller.pullrequest.PullRequestDisplay.Shown;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.PlanScopes;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.review.text.GroupText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Shows a change on the ordinary pull request that it came from. Holdpoint never rewrites an author's branch. */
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

    static PullRequestSource source(ChangeContext context) {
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

    /** Writes the comment and the label, and then does more in the same turn of the group. */
    private <T> T show(
            ChangeContext context, Forge forge, Forge.PullRequest pull, String note, Function<Shown, T> then) {
        return ChangeGroup.isMember(context.change())
                ? groups.inTurn(context, group -> then.apply(groups.show(context, group, forge, pull, note)))
                : then.apply(parts.display().show(context, forge, pull, note));
    }

    /** Withdraws the change if its pull request is no longer open against the base branch. */
    boolean isWithdrawn(ChangeContext context, Optional<Forge.PullRequest> pull) {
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

    boolean isLast(ChangeContext context) {
        return parts.sources()
                .last(context, source(context).number)
                .map(last -> ChangeGroup.isMember(context.change())
                        ? last.getSpec().source.pullRequest.sequence.equals(source(context).sequence)
                        : last.getMetadata().getUid().equals(context.uid()))
                .orElse(true);
    }

    /** Whether the intake has put a notice in the place of this change's comment, and has set the status. */
    static boolean isOutdated(ChangeContext context) {
        return Withdrawals.reason(context.change()).filter(NEW_COMMIT::equals).isPresent();
    }

    private Duration update(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        if (isOutdated(context)) {
            return RequeueIntervals.IDLE;
        }
        return show(context, forge, pull, "", shown -> {
            Instant commented = parts.ports().clock().instant();
            if (GroupDisplay.isPlanned(shown.changes())) {
                shown.changes().forEach(this::recordShown);
            }
            Optional<String> head =
                    PlanHeads.isMaintained(context.change()) ? splitHead(context, pull) : ownHead(context, pull);
            boolean planned = head.isPresent() && GroupDisplay.isPlanned(shown.changes());
            PlanCommits.Result result = planned
                    ? parts.planCommits().show(context, shown.changes(), pull, head.get())
                    : head.<PlanCommits.Result>map(PlanCommits.Result.At::new).orElseGet(PlanCommits.Result.Moved::new);
            return switch (result) {
                case PlanCommits.Result.At(var commit) -> {
                    parts.display().status(context, forge, pull, commit, shown.status());
                    Optional<Integer> requested = planned
                            ? ReviewerRequests.request(context, forge, pull.number(), commit)
                            : Optional.empty();
                    parts.writer()
                            .commented(
                                    context.change(),
                                    commented,
                                    Feedback.read(new CommentCommands.Discussion(context, forge, pull))
                                            .andThen(it -> {
                                                it.comment = shown.comment();
                                                requested.ifPresent(round -> it.reviewersRound = round);
                                            }));
                    yield RequeueIntervals.IDLE;
                }
                case PlanCommits.Result.Moved moved -> {
                    parts.writer().resolved(context.change(), it -> it.comment = shown.comment());
                    recheck(context);
                    yield RequeueIntervals.BEHIND;
                }
                case PlanCommits.Result.Denied denied -> {
                    if (ChangeGroup.isMember(context.change())) {
                        parts.display()
                                .notice(
                                        forge,
                                        pull.number(),
                                        GroupText.linked(GroupDisplay.followUp(context.change())));
                    }
                    parts.writer().resolved(context.change(), SourcePullRequests::toLinked);
                    yield RequeueIntervals.AT_ONCE;
                }
            };
        });
    }

    private void recordShown(InfrastructureChange change) {
        PullRequestStatus status = change.getStatus().pullRequest;
        if (change.getStatus().phase == Phase.AwaitingApproval && status != null && status.planShownAt == null) {
            String now = parts.ports()
                    .clock()
                    .instant()
                    .truncatedTo(ChronoUnit.SECONDS)
                    .toString();
            parts.writer().write(change, it -> it.planShownAt = Objects.requireNonNullElse(it.planShownAt, now));
        }
    }

    /** A split change's edits reach its pull request once a member has published its review, since all may run them then. */
    private Optional<String> splitHead(ChangeContext context, Forge.PullRequest pull) {
        PullRequestBranch branch = new PullRequestBranch(context.refetched(), pull.head(), parts.operator());
        return pull.head().startsWith(Repository.PULL_REQUESTS)
                        && context.refs().at(context.branchRef()).isPresent()
                        && context.repository().contains(source(context).commit, source(context).commit)
                ? branch.update(Optional.of(source(context).commit))
                : branch.head();
    }

    /** The pull request's head, if it still has this change's edits. The status of a later commit is not this change's to set. */
    private Optional<String> ownHead(ChangeContext context, Forge.PullRequest pull) {
        return Optional.of(pull.headCommit())
                .filter(head -> head.equals(source(context).commit)
                        || (context.repository().holding(context.refs(), source(context).ref, head)
                                        instanceof UntrustedRef.Here
                                && new PlanHeads(context, parts.changes()).hasEdits(head)));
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
        if (PlanScopes.isAppliedInFull(context.change()) && pull.state() == PullRequestState.Open) {
            Optional<String> merge = OnBase.since(context, status.branch.changeCommit);
            if (merge.isEmpty()) {
                show(context, forge, pull, "", Shown::comment);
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
        boolean merged = PlanScopes.isAppliedInFull(context.change()) && state == PullRequestState.Merged;
        boolean intakeSetsStatus = PlanScopes.isAppliedInFull(context.change())
                || Withdrawals.reason(context.change()).filter(NO_EDITS::equals).isPresent();
        Optional<String> head = intakeSetsStatus ? Optional.empty() : ownHead(context, pull);
        long comment = show(context, forge, pull, note, shown -> {
            head.ifPresent(commit -> parts.display().status(context, forge, pull, commit, shown.status()));
            return shown.comment();
        });
        if (merged) {
            parts.display()
                    .status(
                            context,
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
}
