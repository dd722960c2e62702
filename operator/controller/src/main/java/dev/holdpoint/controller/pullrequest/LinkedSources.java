package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.PlanScopes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.review.text.PullRequestText;
import java.util.Optional;
import java.util.Set;

/** Keeps a source pull request that Holdpoint cannot push to, such as a fork's, pointing to the pull request that has the plan. */
final class LinkedSources {
    private final PullRequestDependencies parts;
    private final SourcePullRequests sources;

    LinkedSources(PullRequestDependencies parts, SourcePullRequests sources) {
        this.parts = parts;
        this.sources = sources;
    }

    void link(ChangeContext context, Forge forge) {
        PullRequestSource source = SourcePullRequests.source(context);
        ChangeStatus status = context.change().getStatus();
        parts.poller().watch(context.change(), forge, source.number);
        Optional<Forge.PullRequest> pull = forge.get(source.number);
        if (!Phases.stage(status.phase).isEnd()) {
            sources.isWithdrawn(context, pull);
        }
        if (pull.isEmpty() || !sources.isLast(context) || SourcePullRequests.isOutdated(context)) {
            return;
        }
        String summary = new PullRequestText(context.change()).summary();
        parts.display()
                .notice(
                        forge,
                        source.number,
                        PullRequestNotices.linked(
                                context.stack(), summary, status.pullRequest.number, status.pullRequest.url));
        if (!PlanScopes.isAppliedInFull(context.change())) {
            parts.display()
                    .status(
                            context,
                            forge,
                            pull.get(),
                            source.commit,
                            new Forge.CommitStatus(
                                    PullRequestDisplay.state(context.change()), summary, status.pullRequest.url));
        } else if (pull.get().state() == PullRequestState.Open) {
            OnBase.since(context, status.branch.changeCommit)
                    .ifPresent(merge -> conclude(context, forge, pull.get(), merge));
        }
    }

    /** After a squash of the linked pull request, the forge cannot show its source as merged. */
    private void conclude(ChangeContext context, Forge forge, Forge.PullRequest pull, String merge) {
        if (context.repository().contains(merge, pull.headCommit())) {
            forge.markMerged(pull.number(), merge);
        } else if (pull.headCommit().equals(SourcePullRequests.source(context).commit)
                && context.pullRequestCommits()
                        .pending(pull.headCommit())
                        .filter(Set::isEmpty)
                        .isPresent()) {
            forge.close(pull.number());
        }
    }
}
