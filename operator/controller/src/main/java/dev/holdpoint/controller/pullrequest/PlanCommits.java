package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.CommitDraft.FileWrite;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.PlanCommit;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.pullrequest.ShownPlan;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Pushes the empty commit that binds reviews to the current plans, where the head does not bind them already. Call it only after
 * the comment shows those plans: a page with the new head must never show older ones.
 */
record PlanCommits(Changes changes, SshSigner operator, Clock clock) {
    /** The result of a push. */
    sealed interface Result {
        /** This head shows the plans. */
        record At(String head) implements Result {}

        /** The branch has another head or other edits now. */
        record Moved() implements Result {}

        /** The branch is protected, or something keeps pushing to it. */
        record Denied(String why) implements Result {}
    }

    /**
     * @param shown the changes that the comment shows
     * @param head of the branch, already fetched
     */
    Result show(ChangeContext context, List<InfrastructureChange> shown, Forge.PullRequest pull, String head) {
        List<InfrastructureChange> open = shown.stream()
                .filter(change -> ChangeGroup.phase(change) == Phase.AwaitingApproval
                        && ShownPlan.of(context.repository(), change).isPresent())
                .toList();
        List<PlanHeads> heads = open.stream()
                .map(change -> new PlanHeads(context.with(change), changes))
                .toList();
        if (!heads.stream().allMatch(it -> it.hasEdits(head))) {
            return new Result.Moved();
        }
        if (heads.stream().noneMatch(it -> it.lacksPlanCommit(head))) {
            return new Result.At(head);
        }
        if (context.pullRequestCommits().downToSource(head).size() > PullRequestCommits.MAX_NEUTRAL) {
            return new Result.Denied("it has too many commits that change no file");
        }
        String written = write(context, open, pull, head);
        RefMove move = new RefMove("refs/heads/" + pull.head(), Optional.of(head), Optional.of(written));
        return switch (context.repository().push(List.of(move))) {
            case PushResult.Done done -> new Result.At(written);
            case PushResult.LeaseLost lost -> new Result.Moved();
            case PushResult.Denied denied -> new Result.Denied(denied.why());
        };
    }

    /** Renovate stops updating a branch that has a commit by another author, so its own stays the author. */
    private String write(ChangeContext context, List<InfrastructureChange> open, Forge.PullRequest pull, String head) {
        Repository repository = context.repository();
        SortedMap<String, FileWrite> removals = new TreeMap<>();
        context.pullRequestCommits().previewFiles(head).forEach(path -> removals.put(path, new FileWrite.Remove()));
        boolean bot = !pull.own() && (pull.authorIsBot() || pull.head().matches("(renovate|dependabot)\\b.*"));
        return repository.write(new CommitDraft(
                List.of(head),
                Optional.of(head),
                removals,
                bot ? CommitText.author(repository.commit(head)) : PreviewCommit.OPERATOR,
                PreviewCommit.OPERATOR,
                clock.instant().truncatedTo(ChronoUnit.SECONDS),
                PlanCommit.message(repository, open, pull.head(), bot),
                Optional.of(operator)));
    }
}
