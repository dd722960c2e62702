package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.PlaceholderCommit;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The branch of a pull request that Holdpoint opens. It has the edits without the review files. New edits are a new commit on it, so
 * that reviewers see what changed; only other people's commits and a bare placeholder are ever pushed away.
 *
 * @param name without {@code refs/heads/}
 */
public record PullRequestBranch(ChangeContext context, String name, SshSigner operator) {

    /** The branch for a change without a pull request. A revision may still use that of an earlier change with the same name. */
    static PullRequestBranch fresh(ChangeContext context, SshSigner operator) {
        PullRequestBranch plain = new PullRequestBranch(context, RefNames.pullRequestBranch(context.id()), operator);
        PullRequestBranch unique =
                new PullRequestBranch(context, RefNames.pullRequestBranch(context.id(), context.uid()), operator);
        return unique.head().isEmpty()
                        && plain.head()
                                .filter(head -> !plain.isOfThisChange(head))
                                .isEmpty()
                ? plain
                : unique;
    }

    /** Creates the branch in the same push as the change's own. Empty unless the change gets a new pull request. */
    public static Optional<RefMove> first(ChangeContext context, SshSigner operator, String changeCommit) {
        InfrastructureChange change = context.change();
        if (!context.settings().hasForge() || PlanHeads.isOnSource(change) || change.getSpec().supersedes != null) {
            return Optional.empty();
        }
        return Optional.of(fresh(context, operator))
                .filter(branch -> branch.head().isEmpty())
                .map(branch -> new RefMove(RefNames.HEADS + branch.name, Optional.empty(), Optional.of(changeCommit)));
    }

    /** The ref to delete once the change has ended. Empty if it is gone, or if a revision has taken it over. */
    public static Optional<String> leftOver(ChangeContext context, SshSigner operator) {
        Optional<PullRequestStatus> pull =
                Optional.ofNullable(context.change().getStatus().pullRequest).filter(it -> it.number != null);
        Optional<String> name = pull.isEmpty()
                ? Optional.of(fresh(context, operator).name)
                : pull.filter(it -> it.state != PullRequestState.Detached).map(it -> it.branch);
        return name.map(it -> RefNames.HEADS + it)
                .filter(ref -> context.refs().at(ref).isPresent());
    }

    Optional<String> head() {
        return context.refs().at(RefNames.HEADS + name);
    }

    /** Whether somebody other than the operator has pushed edits. */
    boolean hasOthersEdits() {
        return head().filter(head ->
                        !context.isSignedByOperator(context.pullRequestCommits().source(head)))
                .isPresent();
    }

    /**
     * Gives the branch these edits. Without edits it keeps the ones that it has, or starts with a placeholder.
     *
     * @param edits a change commit that may be on a branch
     * @return the head; empty if somebody else moved the branch first
     */
    Optional<String> update(Optional<String> edits) {
        PullRequestCommits commits = context.pullRequestCommits();
        Optional<String> kept = head().flatMap(head -> Stream.concat(Stream.of(head), commits.own(head).stream())
                        .filter(commit -> isOurs(commits, commit, edits))
                        .findFirst())
                .filter(head -> !isBarePlaceholder(commits, head) || (edits.isEmpty() && isOfThisChange(head)));
        String wanted = kept.map(head -> onTop(commits, head, edits))
                .or(() -> edits)
                .orElseGet(() -> PlaceholderCommit.write(context, commits.base(), name, operator));
        return head().equals(Optional.of(wanted)) || push(context, name, head(), wanted)
                ? Optional.of(wanted)
                : Optional.empty();
    }

    /** Building on another change's commit would bring it into the base branch, where it would count as merged. */
    private boolean isOurs(PullRequestCommits commits, String head, Optional<String> edits) {
        List<String> uids =
                edits.map(commit -> trailers(commit, ChangeMessage.UID)).orElse(List.of(context.uid()));
        return commits.downToSource(head).stream()
                        .anyMatch(commit -> (trailers(commit, ChangeMessage.BRANCH)
                                                .contains(name)
                                        || trailers(commit, ChangeMessage.UID).equals(uids))
                                && context.isSignedByOperator(commit))
                && context.isSignedByOperator(commits.source(head));
    }

    private boolean isBarePlaceholder(PullRequestCommits commits, String head) {
        return commits.source(head).equals(head) && PlaceholderCommit.is(context, head);
    }

    private boolean isOfThisChange(String head) {
        return context.pullRequestCommits().downToSource(head).stream()
                .anyMatch(commit -> Stream.of(ChangeMessage.UID, PlaceholderCommit.TRAILER)
                        .anyMatch(key -> trailers(commit, key).contains(context.uid())));
    }

    private List<String> trailers(String commit, String key) {
        return CommitText.trailers(context.repository().commit(commit), key);
    }

    /** The head always names the change that uses the branch: the CLI and the collector of stale refs rely on that. */
    private String onTop(PullRequestCommits commits, String head, Optional<String> edits) {
        if (edits.isEmpty()) {
            return isOfThisChange(head) ? head : PlaceholderCommit.write(context, head, name, operator);
        }
        List<String> uids = trailers(edits.get(), ChangeMessage.UID);
        // A revision with the same files is a neutral commit.
        boolean current = commits.downToSource(head).stream()
                        .anyMatch(commit ->
                                trailers(commit, ChangeMessage.UID).equals(uids) && context.isSignedByOperator(commit))
                && ThreeWayMerge.giveTheSame(
                        context.repository(), MergeRule.of(context.change()), commits.base(), head, edits.get());
        return current ? head : revision(head, edits.get());
    }

    /** The change commit's files, author and message on top of the head, and on its base commit if the head lacks that. */
    private String revision(String head, String edits) {
        Repository repository = context.repository();
        byte[] raw = repository.commit(edits);
        String base = CommitText.parents(raw).getFirst();
        // The head may have a newer base. Its files must then not be set back to the older one's.
        String fork =
                repository.mergeBase(head, context.pullRequestCommits().base()).orElse(base);
        String onto = repository.contains(fork, base) ? fork : base;
        return repository.write(new CommitDraft(
                repository.contains(head, onto) ? List.of(head) : List.of(head, onto),
                Optional.of(onto),
                ThreeWayMerge.of(repository, MergeRule.of(context.change()), onto, edits)
                        .orElseThrow()
                        .writes(),
                CommitText.author(raw),
                PreviewCommit.OPERATOR,
                Instant.parse(context.change().getMetadata().getCreationTimestamp()),
                CommitText.message(raw).stripTrailing() + "\n" + ChangeMessage.BRANCH + ": " + name + "\n",
                Optional.of(operator)));
    }

    /** Returns false if somebody else moved the branch first. */
    private static boolean push(ChangeContext context, String name, Optional<String> seen, String commit) {
        Reply reply = Pushes.move(context, RefNames.HEADS + name, seen, commit);
        if (reply instanceof Reply.Denied(var why)) {
            throw new Stalled(why + "; allow its account to create and force-push holdpoint/**");
        }
        return reply instanceof Reply.Done;
    }
}
