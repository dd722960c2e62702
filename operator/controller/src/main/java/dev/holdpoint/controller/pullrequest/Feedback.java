package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FeedbackStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.review.text.PermissionText;
import java.util.List;
import java.util.function.Consumer;

/** Reads what people on the roster wrote on a pull request, for an agent that has no account on the forge. */
final class Feedback {
    private static final int MAX_REMARKS = 20;
    private static final int MAX_TEXT = 2000;
    private static final int MAX_PATH = 1024;

    private Feedback() {}

    /** The update of {@code status.pullRequest}. Only a change that waits for people or for its requester is worth the requests. */
    static Consumer<PullRequestStatus> read(Discussion discussion) {
        ChangeStatus status = discussion.context().change().getStatus();
        boolean waits = status.phase == Phase.AwaitingApproval
                || status.phase == Phase.Rejected
                || status.phase == Phase.Refused
                || status.phase == Phase.Reviewed
                || status.phase == Phase.Drafted
                || status.members != null
                || PermissionText.awaited(status).isPresent();
        Roster roster = discussion.context().settings().roster();
        boolean ofAgent = discussion.pull().own()
                || roster.agentOf(discussion.account(discussion.pull().author()))
                        .isPresent();
        if (!(ofAgent ? waits : status.phase == Phase.Rejected)
                || ParentChanges.of(discussion.context().change()).isPresent()) {
            return pull -> {};
        }
        List<FeedbackStatus> all = discussion.forge().remarks(discussion.pull().number()).stream()
                .filter(remark -> !remark.text().strip().startsWith("/holdpoint"))
                .flatMap(remark ->
                        roster
                                .holderOf(discussion.account(remark.author()))
                                .map(person -> status(person, remark))
                                .stream())
                .toList();
        return pull ->
                pull.feedback = all.isEmpty() ? null : all.subList(Math.max(0, all.size() - MAX_REMARKS), all.size());
    }

    private static FeedbackStatus status(Person person, Forge.Remark remark) {
        FeedbackStatus status = new FeedbackStatus();
        status.person = person.name();
        status.kind = switch (remark.kind()) {
            case APPROVAL -> "approval";
            case REQUEST_CHANGES -> "request-changes";
            case COMMENT -> "comment";
        };
        status.path = remark.path().map(path -> Excerpt.marked(path, MAX_PATH)).orElse(null);
        status.line = remark.line().filter(line -> line > 0).orElse(null);
        status.text = Excerpt.marked(remark.text().strip(), MAX_TEXT);
        status.time = remark.time().toString();
        return status;
    }
}
