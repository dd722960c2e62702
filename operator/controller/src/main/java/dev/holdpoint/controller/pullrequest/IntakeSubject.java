package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.PullRequestNotices;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One ordinary pull request at one moment.
 *
 * @param source the head without the neutral commits on top
 * @param group its newest change, with those that are planned together with it
 * @param failed the change that opened it, if it is Holdpoint's own
 * @param split whether it belongs to the context's change, which is split into one change per stack
 */
record IntakeSubject(
        PullRequestDependencies parts,
        Discussion discussion,
        String source,
        Optional<ChangeGroup> group,
        Optional<InfrastructureChange> failed,
        boolean split) {

    ChangeContext context() {
        return discussion.context();
    }

    Forge.PullRequest pull() {
        return discussion.pull();
    }

    List<InfrastructureChange> changes() {
        return group.map(ChangeGroup::changes).orElse(List.of());
    }

    /** Any of the newest changes. They differ only in their stack and its files. */
    Optional<InfrastructureChange> last() {
        return changes().stream().findFirst();
    }

    /** The accounts that pushed edits. Nobody's push to a split change's branch is taken up. */
    SortedSet<Long> editors() {
        return split
                ? new TreeSet<>()
                : context().pullRequestCommits().editors(discussion.forge().pushes(pull()), pull().headCommit());
    }

    boolean isBeingApplied() {
        return changes().stream()
                .anyMatch(change -> ChangeGroup.phase(change) == Phase.Applying
                        || (ChangeGroup.phase(change) == Phase.Applied
                                && change.getStatus().pullRequest.state == PullRequestState.Open));
    }

    void withdraw(String reason) {
        changes().forEach(change -> parts.writer().withdraw(change, reason));
    }

    void notPlanned(String problem) {
        if (!isBeingApplied()) {
            withdraw(SourcePullRequests.NEW_COMMIT);
        }
        notice(PullRequestNotices.notPlanned(problem));
        status(Forge.CommitStatus.State.FAILURE, "Not planned");
    }

    void notice(String text) {
        parts.display().notice(discussion.forge(), pull().number(), text);
    }

    void status(Forge.CommitStatus.State state, String description) {
        parts.display()
                .status(
                        context(),
                        discussion.forge(),
                        pull(),
                        pull().headCommit(),
                        new Forge.CommitStatus(state, description, pull().url()));
    }
}
