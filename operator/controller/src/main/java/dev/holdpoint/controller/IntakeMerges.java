package dev.holdpoint.controller;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.ChangeOrigin;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.MergeBuilder;
import dev.holdpoint.reconcile.commits.OperatorIdentity;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the merge commit of an applied change, with the approval's details in its trailers. */
final class IntakeMerges implements MergeOfChange {
    private final EditsOfChange edits;
    private final SshSigner operator;
    private final Clock clock;

    /** @param edits makes the change commit again where it is lost */
    IntakeMerges(EditsOfChange edits, SshSigner operator, Clock clock) {
        this.edits = edits;
        this.operator = operator;
        this.clock = clock;
    }

    @Override
    public Merging merge(ChangeContext context) {
        String head = context.refs()
                .at(context.baseRef())
                .orElseThrow(
                        () -> new Stalled("the repository has no branch " + context.baseRef() + "; create it again"));
        String commit = context.change().getStatus().branch.changeCommit;
        if (!context.repository().contains(commit, commit)) {
            makeAgain(context, commit);
        }
        MergeBuilder.Merge merge = new MergeBuilder(
                        context.repository(), new OperatorIdentity(PreviewCommit.OPERATOR, operator))
                .merge(
                        context.change(),
                        commit,
                        head,
                        trailers(context.change().getStatus()),
                        clock.instant().truncatedTo(ChronoUnit.SECONDS));
        return switch (merge) {
            case MergeBuilder.Merge.Ready ready ->
                new Merging.Draft(
                        isPullRequestAlone(context)
                                ? withPullRequest(context, ready.draft(), edits(context, commit))
                                : ready.draft());
            case MergeBuilder.Merge.AlreadyMerged merged -> new Merging.Done(merged.commit());
            case MergeBuilder.Merge.Conflict conflict -> new Merging.Conflict(List.copyOf(conflict.files()));
            case MergeBuilder.Merge.BaseRewritten rewritten ->
                throw new Stalled("the base branch was rewritten and no longer holds " + rewritten.base()
                        + "; merge the change's edits by hand");
        };
    }

    /** {@link GroupMerges} decides for a pull request with several stacks. */
    private static boolean isPullRequestAlone(ChangeContext context) {
        return ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest
                && !ChangeGroup.isMember(context.change());
    }

    private static Set<String> edits(ChangeContext context, String changeCommit) {
        return context.repository()
                .touched(context.change().getStatus().branch.base, changeCommit)
                .keySet();
    }

    /**
     * A forge shows a pull request as merged once the base branch contains its head, so the head becomes a further parent. The tree
     * stays as it is. A pull request with other edits is left open.
     */
    static CommitDraft withPullRequest(ChangeContext context, CommitDraft merge, Set<String> merged) {
        PullRequestSource source = context.change().getSpec().source.pullRequest;
        Repository repository = context.repository();
        String base = merge.parents().getFirst();
        if (!(repository.bring(context.refs(), source.ref) instanceof UntrustedRef.Here(var head))
                || repository.contains(base, head)) {
            return merge;
        }
        PullRequestCommits commits = new PullRequestCommits(repository);

        if (!commits.source(head).equals(source.commit)
                || commits.pending(source.commit, base)
                        .filter(merged::containsAll)
                        .isEmpty()) {
            return merge;
        }
        // A retry has the failed change's commit alone, and all its edits are merged.
        boolean alone = CommitText.parents(repository.commit(source.commit)).stream()
                .allMatch(parent -> repository.contains(base, parent));
        if (!alone && commits.hasChangeCommit(source.commit, base)) {
            return merge;
        }
        return new CommitDraft(
                Stream.concat(merge.parents().stream(), Stream.of(head)).toList(),
                merge.tree(),
                merge.writes(),
                merge.author(),
                merge.committer(),
                merge.when(),
                merge.message(),
                merge.signer());
    }

    /** Somebody deleted the branch while its plan was applied, and this role was started again: no branch has the edits. */
    private void makeAgain(ChangeContext context, String commit) {
        String base = context.change().getStatus().branch.base;
        boolean same = edits.build(context, base) instanceof EditsOfChange.Building.Ready ready
                && context.repository().write(ready.draft().signedBy(operator)).equals(commit);
        if (!same) {
            throw new Stalled("applied, but no branch has the edits any more (commit " + commit
                    + "), and they cannot be made again as they were. Push it from a clone that has it: `git push origin "
                    + commit + ":" + context.branchRef() + "`");
        }
    }

    private static SequencedMap<String, String> trailers(ChangeStatus status) {
        SequencedMap<String, String> trailers = new LinkedHashMap<>();
        ApprovalStatus approval = status.approval;
        trailers.put("Holdpoint-Plan-SHA256", status.plan.digest);
        trailers.put("Holdpoint-Order", Long.toString(approval.order));
        trailers.put("Holdpoint-Approved-By", String.join(", ", approval.approvers));
        if (status.outcome != null && status.outcome.serialAfter != null) {
            trailers.put("Holdpoint-State-Serial", Long.toString(status.outcome.serialAfter));
        }
        return trailers;
    }
}
