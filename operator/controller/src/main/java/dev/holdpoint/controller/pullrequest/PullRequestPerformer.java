package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.controller.pullrequest.NeutralCommits.Pushed;
import dev.holdpoint.controller.pullrequest.PullRequestDisplay.Shown;
import dev.holdpoint.controller.unapplied.UnappliedChanges;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.pullrequest.CommandProblem;
import dev.holdpoint.core.flow.pullrequest.PullRequestFlow;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.watch.ObservedForge;
import dev.holdpoint.review.text.GroupText;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.review.text.PullRequestText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Performs the steps of {@link PullRequestFlow} in one reconcile. Its last step writes their results into the status at once. */
final class PullRequestPerformer {
    private final PullRequestDependencies parts;
    private final PullRequestObserver seen;
    private final IntakeQueue intake;
    private final UnappliedChanges unapplied;
    private final ChangeContext context;
    private final InfrastructureChange change;
    private final ObservedForge forge;
    private final PullRequestTurn turn;
    private boolean throttled;

    private Optional<Forge.PullRequest> pull;
    private Optional<Shown> shown = Optional.empty();
    private Optional<Instant> commented = Optional.empty();
    private Consumer<PullRequestStatus> results = status -> {};

    /** The head of the branch after this reconcile's pushes. */
    private String head;

    PullRequestPerformer(
            PullRequestDependencies parts,
            PullRequestObserver seen,
            IntakeQueue intake,
            UnappliedChanges unapplied,
            PullRequestTurn turn) {
        this.turn = turn;
        this.parts = parts;
        this.seen = seen;
        this.intake = intake;
        this.unapplied = unapplied;
        this.context = seen.context;
        this.change = context.change();
        this.forge = seen.forge;
        this.pull = seen.pull;
        this.head = pull.map(Forge.PullRequest::headCommit).orElse("");
    }

    Reply perform(PullRequestStep step) {
        return switch (step) {
            case PullRequestStep.Action action -> act(action);
            case PullRequestStep.Comment(var note) -> done(() -> comment(note));
            case PullRequestStep.SetDraft(var draft) -> {
                forge.setDraft(pull().number(), draft);
                // At once: if a later step failed, the mark would pass for a person's.
                yield done(() -> parts.writer().write(change, it -> it.draft = draft ? true : null));
            }
            case PullRequestStep.Withdraw(var reason) ->
                done(() -> parts.writer().recordWithdrawal(change, reason));
            case PullRequestStep.WithdrawGroup(var reason) ->
                once(
                        Reply.class,
                        step,
                        () -> done(() -> ChangeGroup.of(change, parts.changes()).changes().stream()
                                .filter(other -> Withdrawals.of(other).isEmpty())
                                .forEach(other -> parts.writer().withdraw(other, reason))));
            case PullRequestStep.RaiseAlarm(var text) ->
                done(() -> parts.alarms().raise(change, text));
            case PullRequestStep.RejectPlan(var problem) ->
                done(() -> parts.commands().rejectPlan(seen.commands.get(), problem));
            case PullRequestStep.MarkMerged(var number, var commit) ->
                forge.markMerged(number, commit).<Reply>map(Reply.Denied::new).orElse(Reply.DONE);
            case PullRequestStep.Stall(var why) -> throw new Stalled(why);
            case PullRequestStep.Wait wait -> done(this::writeResults);
            case PullRequestStep.Release release -> done(() -> release(release));
        };
    }

    private Reply act(PullRequestStep.Action action) {
        return switch (action) {
            case OPEN -> open();
            case INHERIT -> done(this::inherit);
            case END_RETRY -> done(() -> seen.retriesOfPredecessor().end(parts.writer()));
            case RECORD_NUMBER -> result(this::recordNumber);
            case PUSH_EDITS ->
                pushed(pushEdits().map(it -> new Pushed(Reply.DONE, it)).orElse(new Pushed(Reply.MOVED, head)));
            case RECORD_SHOWN ->
                once(
                        Reply.class,
                        action,
                        () -> done(() -> shown.orElseThrow().changes().forEach(this::recordShown)));
            case PUSH_PLAN_COMMIT ->
                isOnChangeBranch()
                        ? Reply.DONE
                        : pushedNeutral(once(
                                Pushed.class,
                                List.of(action, head, context.settings().countsReviews()),
                                () -> parts.neutralCommits()
                                        .bindReviews(
                                                context, shown.orElseThrow().changes(), pull(), head)));
            case UPDATE_BRANCH ->
                isOnChangeBranch()
                        ? new Reply.Denied("its branch has the review")
                        : pushedNeutral(once(
                                Pushed.class,
                                List.of(action, head),
                                () -> parts.neutralCommits().mergeBase(context, pull(), head)));
            case SET_STATUS -> status(pull(), head, shown.orElseThrow().status());
            case SET_APPLIED ->
                status(pull(), head, new Forge.CommitStatus(Forge.CommitStatus.State.SUCCESS, "Applied", pull().url()));
            case REQUEST_REVIEWS -> {
                parts.reviewers().requestFromRejecters(context, forge, pull());
                yield parts.reviewers()
                        .request(
                                context,
                                forge,
                                pull().number(),
                                head,
                                shown.orElseThrow().changes())
                        .map(round -> result(it -> it.reviewersRound = round))
                        .orElse(Reply.DONE);
            }
            case ANSWER_LATE_REVIEWS ->
                done(() -> shown.ifPresent(
                        it -> UncountedReviews.answerLate(seen.discussion(), it.changes(), parts.commands())));
            case OFFER_REVERT -> done(() -> AbandonedFollowUp.answer(seen.discussion(), parts.commands()));
            case ANSWER_COMMANDS -> done(() -> parts.commands().answer(seen.commands.get()));
            case READ_FEEDBACK -> {
                shown.ifPresent(it -> UncountedReviews.answer(seen.discussion(), it.changes(), parts.commands()));
                yield result(Feedback.read(seen.discussion()));
            }
            case PLAN_OUTDATED -> done(() -> parts.commands().planOutdated(seen.commands.get()));
            case PLAN_UNAPPLIED ->
                done(() -> parts.commands()
                        .reply(seen.discussion(), seen.commands.get().plan().orElseThrow(), this::planUnapplied));
            case PLAN_MEMBERS -> done(() -> IntakePerformer.run(IntakeObserver.ofSplit(parts, seen.discussion())));
            case RECHECK -> done(this::recheck);
            case LINK -> link();
            case COMMENT_ON_SOURCE ->
                done(() -> parts.display()
                        .notice(
                                forge,
                                source().number(),
                                PullRequestNotices.linked(
                                        context.stack(), text().summary(), recorded().number, recorded().url)));
            case SET_SOURCE_STATUS ->
                status(
                        seen.linkedSource.orElseThrow(),
                        source().commit(),
                        new Forge.CommitStatus(PullRequestDisplay.state(change), text().summary(), recorded().url));
            case CLOSE_SOURCE -> done(() -> forge.close(source().number()));
            case FINISH_COMMENT -> once(Reply.class, action, () -> done(this::finishComment));
            case CLOSE -> done(() -> forge.close(pull().number()));
        };
    }

    private Reply open() {
        PullRequestBranch branch = PullRequestBranch.fresh(context, parts.operator());
        if (branch.update(edits()).isEmpty()) {
            return Reply.MOVED;
        }
        pull = Optional.of(forge.open(
                branch.name(),
                context.settings().repository().getSpec().baseBranch,
                text().title(),
                text().description(context.settings().roster()),
                change.getSpec().stillDraft()));
        return pull().own() && pull().body().startsWith(text().marker().strip())
                ? Reply.DONE
                : new Reply.Denied("somebody else opened it, or it belongs to a deleted change of the same name");
    }

    private void inherit() {
        pull = seen.inherited.get();
        forge.edit(
                pull().number(),
                text().title(),
                text().description(context.settings().roster()));
    }

    private void recordNumber(PullRequestStatus status) {
        boolean onSource = PlanHeads.isOnSource(change);
        status.number = onSource ? source().number() : pull().number();
        status.branch = onSource ? null : pull().head();
        status.url = pull.map(Forge.PullRequest::url).orElse(null);
        status.state = PullRequestState.Open;
        status.draft = (!onSource && pull().draft() && seen.ownsDraftMark()) ? true : null;
    }

    private void comment(String note) {
        Shown now = isInGroup()
                ? once(Shown.class, new PullRequestStep.Comment(note), () -> showGroup(note))
                : parts.display().show(context, forge, pull(), note);
        shown = Optional.of(now);
        commented = Optional.of(parts.ports().clock().instant());
        result(it -> it.comment = now.comment());
    }

    private Shown showGroup(String note) {
        Shown now = parts.groups().show(context, seen.group.get(), forge, pull(), note);
        throttled = now.throttled();
        return now;
    }

    /** Whether this change must return to write its group's progress. */
    boolean isThrottled() {
        return throttled;
    }

    private <T> T once(Class<T> result, Object inputs, Supplier<T> step) {
        return isInGroup() ? turn.once(result, List.of(source().sequence(), inputs), step) : step.get();
    }

    private void finishComment() {
        if (isInGroup()) {
            parts.groups().conclude(context, seen.group.get(), forge);
        } else {
            PullRequestDisplay.comment(context, forge, pull().number(), "");
        }
    }

    /** Returns the head; empty if somebody else moved the branch first. */
    private Optional<String> pushEdits() {
        if (isOnChangeBranch()) {
            return context.refs().at(context.branchRef());
        }
        if (!PlanHeads.isOnSource(change)) {
            return new PullRequestBranch(context, recorded().branch, parts.operator()).update(edits());
        }
        // A split change's edits reach its pull request once a member has published its review, since all may run them
        // then.
        PullRequestBranch branch = new PullRequestBranch(context.refetched(), pull().head(), parts.operator());
        return RefNames.isPullRequestBranch(pull().head())
                        && context.refs().at(context.branchRef()).isPresent()
                        && context.repository().contains(source().commit(), source().commit())
                ? branch.update(Optional.of(source().commit()))
                : branch.head();
    }

    /** The change commit, if it may be on a branch. */
    private Optional<String> edits() {
        return Optional.ofNullable(change.getStatus().branch)
                .map(branch -> branch.changeCommit)
                .filter(commit -> context.refs()
                        .at(context.branchRef())
                        .filter(it -> context.repository().contains(it, commit))
                        .isPresent());
    }

    private void recordShown(InfrastructureChange member) {
        PullRequestStatus status = member.getStatus().pullRequest;
        if (member.getStatus().phase == Phase.AwaitingApproval && status != null && status.planShownAt == null) {
            String now = commented.orElseThrow().truncatedTo(ChronoUnit.SECONDS).toString();
            parts.writer().write(member, it -> it.planShownAt = Objects.requireNonNullElse(it.planShownAt, now));
        }
    }

    private String planUnapplied() {
        return unapplied
                .reopen(change)
                .map(next -> PullRequestNotices.plannedAs(next.getMetadata().getName()))
                .orElse(PullRequestNotices.reply(CommandProblem.NOTHING_UNAPPLIED, ""));
    }

    private Reply link() {
        if (isInGroup()) {
            parts.display().notice(forge, pull().number(), GroupText.linked(GroupDisplay.followUp(change)));
        }
        return result(status -> {
            status.linked = true;
            status.number = null;
            status.url = null;
            status.state = null;
            status.comment = null;
            status.reviewersRound = null;
        });
    }

    private void release(PullRequestStep.Release release) {
        parts.poller().forget(change);
        result(it -> it.state = switch (release) {
            case AS_MERGED -> PullRequestState.Merged;
            case AS_CLOSED -> PullRequestState.Closed;
            case AS_DETACHED -> PullRequestState.Detached;
        });
        writeResults();
        if (release != PullRequestStep.Release.AS_MERGED || !PlanHeads.isOnSource(change)) {
            recheck();
        }
    }

    /** The pull request may have further stacks to plan, or a commit that was pushed during the apply. */
    private void recheck() {
        ChangeOrigin.pullRequest(change).ifPresent(source -> intake.recheck(context, source.number()));
    }

    private void writeResults() {
        commented.ifPresentOrElse(
                when -> parts.writer().commented(change, when, results),
                () -> parts.writer().resolved(change, results));
    }

    private Reply status(Forge.PullRequest of, String commit, Forge.CommitStatus status) {
        return done(() -> parts.display().status(context, forge, of, commit, status, seen::hasMovedOn));
    }

    private Reply pushedNeutral(Pushed pushed) {
        if (!head.equals(pushed.head())) {
            forge.keepChecks(pull().at(head), pushed.head());
        }
        return pushed(pushed);
    }

    private Reply pushed(Pushed pushed) {
        if (!head.equals(pushed.head())) {
            forge.forget(pull().number());
        }
        head = pushed.head();
        return pushed.reply();
    }

    private Reply result(Consumer<PullRequestStatus> edit) {
        results = results.andThen(edit);
        return Reply.DONE;
    }

    private static Reply done(Runnable effect) {
        effect.run();
        return Reply.DONE;
    }

    /** The branch of a pull request from an earlier release is the change's own, which only the controller moves. */
    private boolean isOnChangeBranch() {
        return !PlanHeads.isOnSource(change) && recorded().branch == null;
    }

    private boolean isInGroup() {
        return PlanHeads.isOnSource(change) && ChangeGroup.isMember(change);
    }

    private Forge.PullRequest pull() {
        return pull.orElseThrow();
    }

    private PullRequestStatus recorded() {
        return change.getStatus().pullRequest;
    }

    private ChangeOrigin.PullRequest source() {
        return ChangeOrigin.pullRequest(change).orElseThrow();
    }

    private PullRequestText text() {
        return new PullRequestText(change);
    }
}
