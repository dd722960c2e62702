package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.BaseEdits;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.review.text.RevertCommands;
import java.util.List;

/** Replies once to a follow-up that ended without an apply. People who cancel one expect its edit to be gone, and it is not. */
final class AbandonedFollowUp {
    private AbandonedFollowUp() {}

    static void answer(CommentCommands.Discussion discussion, CommentCommands commands) {
        ChangeContext context = discussion.context();
        ChangeOrigin.PullRequest source =
                ChangeOrigin.pullRequest(context.change()).orElseThrow();
        List<String> merges = new BaseEdits(context, context.baseHead())
                .mergesOf(new Rejections(context.history().proven())
                        .ordersOf(source.number()).stream()
                                .map(order -> order.template().subject().changeCommit())
                                .toList());
        if (!merges.isEmpty()) {
            commands.replyOnce(
                    discussion,
                    "<!-- holdpoint:left-on-base " + source.sequence() + " -->\n",
                    () -> PullRequestNotices.leftOnBase(
                            source.group(),
                            new RevertCommands(context.settings().repository().getSpec().baseBranch, merges)));
        }
    }
}
