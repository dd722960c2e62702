package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.commits.OperatorIdentity;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.ParentChanges;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Pushes preview files to the branch of an ordinary pull request. On a person's branch it only adds commits, so no work is lost. */
record SourceBranch(ChangeContext context, String name, SshSigner operator, Clock clock) {
    /** The result of a push. */
    sealed interface Result {
        /** The branch's head has the wanted files. */
        record At(String head) implements Result {}

        /** The branch has other edits now. */
        record Moved() implements Result {}

        /** The branch is protected, or something keeps undoing the push. */
        record Denied() implements Result {}
    }

    /** Gives the branch the preview files of a commit, provided that its edits are still those of the source commit. */
    Result showPreviewOf(String commit, String source, String message) {
        return show(List.of(new PullRequestCommits.PreviewFiles(commit, path -> true)), source, message);
    }

    /** The same with the preview files of several commits. */
    Result show(List<PullRequestCommits.PreviewFiles> files, String source, String message) {
        Repository repository = context.repository();
        PullRequestCommits commits = new PullRequestCommits(repository);
        String ref = "refs/heads/" + name;
        if (!(repository.bring(context.refs(), ref) instanceof UntrustedRef.Here(var head))
                || !commits.source(head).equals(source)) {
            return new Result.Moved();
        }
        Optional<CommitDraft> draft = commits.withPreviews(
                head, files, message, new OperatorIdentity(PreviewCommit.OPERATOR, operator), clock.instant());
        if (draft.isEmpty()) {
            return new Result.At(head);
        }
        if (commits.previews(head) >= PullRequestCommits.MAX_PREVIEWS) {
            return new Result.Denied();
        }
        String written = repository.write(
                ParentChanges.of(context.change()).isPresent() ? onTopOf(source, draft.get()) : draft.get());
        return switch (repository.push(List.of(new RefMove(ref, Optional.of(head), Optional.of(written))))) {
            case PushResult.Done done -> new Result.At(written);
            case PushResult.LeaseLost lost -> new Result.Moved();
            case PushResult.Denied denied -> new Result.Denied();
        };
    }

    /** The branch of a split change is valid only with at most one commit on top of its edits. */
    private static CommitDraft onTopOf(String source, CommitDraft draft) {
        return new CommitDraft(
                List.of(source),
                draft.tree(),
                draft.writes(),
                draft.author(),
                draft.committer(),
                draft.when(),
                draft.message(),
                draft.signer());
    }
}
