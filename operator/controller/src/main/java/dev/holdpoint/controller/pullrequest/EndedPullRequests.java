package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.ports.ChangeOrigin;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.PlanScopes;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import java.time.Duration;
import java.util.Optional;

/** Concludes a pull request that Holdpoint opened once its change has ended: marks it as merged, closes it, or keeps it for a retry. */
final class EndedPullRequests {
    private final PullRequestDependencies parts;
    private final OwnCommands own;
    private final SourcePullRequests sources;

    EndedPullRequests(PullRequestDependencies parts, OwnCommands own, SourcePullRequests sources) {
        this.parts = parts;
        this.own = own;
        this.sources = sources;
    }

    /** Shows a change that has ended, and returns the id of its comment. Only a head with the applied edits turns green. */
    private long showEnd(ChangeContext context, Forge forge, Forge.PullRequest pull, String note) {
        PullRequestDisplay.Shown shown = parts.display().show(context, forge, pull, note);
        if (context.change().getStatus().phase != Phase.Applied
                || new PlanHeads(context, parts.changes()).hasEdits(pull.headCommit())) {
            parts.display().status(context, forge, pull, pull.headCommit(), shown.status());
        }
        return shown.comment();
    }

    /** The pull request of a failed change stays open. Once a comment has planned it again, the new change updates it. */
    private Duration awaitRetry(ChangeContext context, Forge forge, Forge.PullRequest pull, boolean retried) {
        if (pull.state() != PullRequestState.Open) {
            return finished(context, pull.state(), Optional.empty());
        }
        if (!retried) {
            long comment = showEnd(context, forge, pull, "");
            parts.writer().resolved(context.change(), it -> it.comment = comment);
        }
        return RequeueIntervals.IDLE;
    }

    Duration finish(ChangeContext context, Forge forge, Optional<Forge.PullRequest> found) {
        if (found.isEmpty()) {
            return finished(context, PullRequestState.Closed, Optional.empty());
        }
        Forge.PullRequest pull = found.get();
        ChangeStatus status = context.change().getStatus();
        if (FailedChanges.canContinue(context.change())) {
            boolean retried = parts.sources().last(context, pull.number()).isPresent();
            if (retried
                    || (pull.state() == PullRequestState.Open
                            && (status.phase == Phase.Applied
                                    || PullRequestAuthors.arePlanned(
                                            context.settings().stack().getSpec())))) {
                return awaitRetry(context, forge, pull, retried);
            }
        }
        if (status.phase == Phase.Failed
                && ChangeOrigin.of(context.change()) instanceof ChangeOrigin.Unapplied
                && pull.state() == PullRequestState.Open
                && !own.answer(new Discussion(context, forge, pull))) {
            return awaitRetry(context, forge, pull, false);
        }
        parts.handMerges().check(context, pull);
        if (pull.state() != PullRequestState.Open) {
            return finished(context, pull.state(), Optional.of(showEnd(context, forge, pull, "")));
        }
        String note = "";
        if (PlanScopes.isAppliedInFull(context.change())) {
            Optional<String> merge = OnBase.since(context, status.branch.changeCommit);
            long comment = showEnd(context, forge, pull, "");
            if (merge.isEmpty()) {
                return RequeueIntervals.IDLE;
            }
            if (!context.repository().contains(context.baseHead(), pull.headCommit())
                    && status.outcome.merged == null) {
                // The forge may be recording its own merge.
                return RequeueIntervals.AGAIN;
            }
            Optional<String> refusal = context.repository().contains(context.baseHead(), pull.headCommit())
                    ? forge.markMerged(pull.number(), merge.get())
                    : Optional.of("The base branch does not contain this pull request's commits.");
            if (refusal.isEmpty()) {
                return finished(context, PullRequestState.Merged, Optional.of(comment));
            }
            note = "The edits are merged as " + merge.get() + ". " + refusal.get();
        }
        long comment = showEnd(context, forge, pull, note);
        forge.close(pull.number());
        return finished(context, PullRequestState.Closed, Optional.of(comment));
    }

    Duration finished(ChangeContext context, PullRequestState state, Optional<Long> comment) {
        parts.poller().forget(context.change());
        parts.writer().resolved(context.change(), it -> {
            it.state = state;
            comment.ifPresent(id -> it.comment = id);
        });
        sources.recheck(context);
        return RequeueIntervals.OVER;
    }
}
