package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitDraft.FileWrite;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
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

/** Pushes the commits that leave a pull request's edits as they are, and so keep its approvals. */
record NeutralCommits(Changes changes, SshSigner operator, Clock clock) {
    /** The reply to a push, and the head of the branch as far as it is known. */
    record Pushed(Reply reply, String head) {}

    /**
     * Pushes the empty commit that binds reviews to the current plans, unless the head binds them already.
     *
     * @param shown the changes that the comment shows
     * @param head of the branch, already fetched
     */
    Pushed bindReviews(ChangeContext context, List<InfrastructureChange> shown, Forge.PullRequest pull, String head) {
        List<InfrastructureChange> open = shown.stream()
                .filter(change -> ChangeGroup.phase(change) == Phase.AwaitingApproval
                        && ShownPlan.of(context.repository(), change).isPresent())
                .toList();
        List<PlanHeads> heads = open.stream()
                .map(change -> new PlanHeads(context.with(change), changes))
                .toList();
        if (!heads.stream().allMatch(it -> it.hasEdits(head))) {
            return new Pushed(Reply.MOVED, head);
        }
        if (heads.stream().noneMatch(it -> it.lacksPlanCommit(head))) {
            return new Pushed(Reply.DONE, head);
        }
        SortedMap<String, FileWrite> removals = new TreeMap<>();
        context.pullRequestCommits().previewFiles(head).forEach(path -> removals.put(path, new FileWrite.Remove()));
        return push(
                context,
                pull,
                List.of(head),
                removals,
                PlanCommit.message(context.repository(), open, pull.head(), isOfBot(pull)));
    }

    /** Merges the base branch into the pull request's branch, unless the head contains it already. */
    Pushed mergeBase(ChangeContext context, Forge.PullRequest pull, String head) {
        String base = context.baseHead();
        if (context.repository().contains(head, base)) {
            return new Pushed(Reply.DONE, head);
        }
        MergeRule rule = MergeRule.ofBranch(pull.head());
        String reason =
                rule == MergeRule.PROPOSAL && context.pullRequestCommits().conflictsOnlyInGit(head)
                        ? "Both branches add blocks at the same place.\n\n" + ChangeMessage.ADDED_BLOCKS + ": kept"
                        : "The base branch requires this branch to be up to date.";
        return ThreeWayMerge.of(context.repository(), rule, base, head)
                .filter(merge -> merge.conflicts().isEmpty())
                .map(merge -> push(
                        context,
                        pull,
                        List.of(head, base),
                        merge.writes(),
                        "Merge branch '" + pull.base() + "'\n\n" + reason + "\n"))
                .orElseGet(() -> new Pushed(new Reply.Denied("it conflicts with " + pull.base()), head));
    }

    private static boolean isOfBot(Forge.PullRequest pull) {
        return !pull.own() && (pull.authorIsBot() || pull.head().matches("(renovate|dependabot)\\b.*"));
    }

    /** Edits the last parent's files. Renovate stops updating a branch that has a commit by another author, so its own stays the author. */
    private Pushed push(
            ChangeContext context,
            Forge.PullRequest pull,
            List<String> parents,
            SortedMap<String, FileWrite> writes,
            String message) {
        Repository repository = context.repository();
        String head = parents.getFirst();
        if (context.pullRequestCommits().downToSource(head).size() > PullRequestCommits.MAX_NEUTRAL) {
            return new Pushed(new Reply.Denied("it has too many commits that change no file"), head);
        }
        String written = repository.write(new CommitDraft(
                parents,
                Optional.of(parents.getLast()),
                writes,
                isOfBot(pull) ? CommitText.author(repository.commit(head)) : PreviewCommit.OPERATOR,
                PreviewCommit.OPERATOR,
                clock.instant().truncatedTo(ChronoUnit.SECONDS),
                message,
                Optional.of(operator)));
        Reply reply = Pushes.move(context, RefNames.HEADS + pull.head(), Optional.of(head), written);
        return new Pushed(reply, reply instanceof Reply.Done ? written : head);
    }
}
