package dev.holdpoint.controller;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.commits.MergeBuilder;
import dev.holdpoint.reconcile.commits.OperatorIdentity;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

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
        String head = context.baseHead();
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
            case MergeBuilder.Merge.Ready ready -> new Merging.Draft(ready.draft());
            case MergeBuilder.Merge.AlreadyMerged merged -> new Merging.Done(merged.commit());
            case MergeBuilder.Merge.Conflict conflict -> new Merging.Conflict(List.copyOf(conflict.files()));
            case MergeBuilder.Merge.BaseRewritten rewritten ->
                throw new Stalled("the base branch was rewritten and no longer holds " + rewritten.base()
                        + "; merge the change's edits by hand");
        };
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
        if (status.pullRequest != null && status.pullRequest.url != null) {
            trailers.put("Holdpoint-Pull-Request", status.pullRequest.url);
        }
        return trailers;
    }
}
