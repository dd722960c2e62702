package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.core.flow.pullrequest.MergeFlow;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.MergeStep;
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forge.CommitStatus;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs {@link MergeFlow} for an applied change, and performs its steps. */
public final class PullRequestMerge {
    private final PullRequestDependencies parts;

    PullRequestMerge(PullRequestDependencies parts) {
        this.parts = parts;
    }

    /** @param merge the merge commit of the applied change commits, on the head of the base branch */
    public Outcome merge(ChangeContext context, CommitDraft merge) {
        MergeObserver seen = new MergeObserver(parts, context, merge);
        Clock clock = parts.ports().clock();
        MergeSnapshot snapshot = seen.snapshot(clock.instant());
        return switch (Replies.run(
                steps -> MergeFlow.decide(snapshot, steps),
                (MergeStep step) -> perform(step, seen),
                MergeStep.Last.class)) {
            case MergeStep.Done done -> Outcome.DONE;
            case MergeStep.Wait(var hold, var delay) ->
                Outcome.awaits(hold.next(), hold.because(), clock.instant().plus(delay));
        };
    }

    private Reply perform(MergeStep step, MergeObserver seen) {
        ChangeContext context = seen.context;
        return switch (step) {
            case MergeStep.Action action ->
                switch (action) {
                    case KEEP_COMMITS -> keep(context, seen.merge);
                    case UPDATE_BRANCH ->
                        parts.neutralCommits()
                                .mergeBase(context, seen.pull(), seen.head.orElseThrow())
                                .reply();
                    case MERGE -> askForge(context, seen.forge(), seen.pull(), body(context, seen.pull(), seen.merge));
                    case PUSH ->
                        Pushes.move(
                                context,
                                context.baseRef(),
                                context.refs().at(context.baseRef()),
                                context.repository()
                                        .write(withHeads(context.repository(), seen.merge, seen.completeHeads())));
                };
            case MergeStep.SetGreen(var description) -> {
                Forge.PullRequest pull = seen.pull();
                parts.display()
                        .status(
                                context,
                                seen.forge(),
                                pull,
                                pull.headCommit(),
                                new CommitStatus(CommitStatus.State.SUCCESS, description, pull.url()));
                yield Reply.DONE;
            }
            case MergeStep.Last last -> Reply.DONE;
        };
    }

    /** A forge shows a pull request as merged once the base branch contains its head. The tree stays as it is. */
    private static CommitDraft withHeads(Repository repository, CommitDraft merge, List<String> heads) {
        String base = merge.parents().getFirst();
        List<String> parents = Stream.concat(
                        merge.parents().stream()
                                .filter(parent -> parent.equals(base)
                                        || heads.stream().noneMatch(head -> repository.contains(head, parent))),
                        heads.stream().filter(head -> !repository.contains(base, head)))
                .toList();
        return new CommitDraft(
                parents,
                merge.tree(),
                merge.writes(),
                merge.author(),
                merge.committer(),
                merge.when(),
                merge.message(),
                merge.signer());
    }

    private static Reply keep(ChangeContext context, CommitDraft merge) {
        Optional<String> head = context.refs().at(Repository.APPLIED);
        List<String> missing = merge.parents().stream()
                .skip(1)
                .filter(commit -> !AppliedCommit.isKept(context, commit))
                .toList();
        if (missing.isEmpty()) {
            return Reply.DONE;
        }
        String commit = context.repository()
                .write(new CommitDraft(
                        Stream.concat(head.stream(), missing.stream()).toList(),
                        Optional.empty(),
                        new TreeMap<>(),
                        merge.committer(),
                        merge.committer(),
                        merge.when(),
                        "Keep the applied commit of " + ChangeMessage.place(context.change()) + "\n",
                        merge.signer()));
        return Pushes.move(context, Repository.APPLIED, head, commit);
    }

    static Reply askForge(ChangeContext context, Forge forge, Forge.PullRequest pull, String body) {
        String head = pull.headCommit();
        return switch (forge.merge(
                pull, head, pull.title(), body, context.pullRequestCommits().rebasesLikeMerge(head))) {
            case Forge.MergeResult.Merged merged -> {
                context.repository().refresh();
                yield Reply.DONE;
            }
            case Forge.MergeResult.HeadMoved moved -> Reply.MOVED;
            case Forge.MergeResult.NotYet(var why) -> new Reply.NotYet(why);
            case Forge.MergeResult.Refused(var why) -> new Reply.Denied(why);
        };
    }

    /** The forge credits a squash to the account that opened the pull request, which may be the operator's. */
    private static String body(ChangeContext context, Forge.PullRequest pull, CommitDraft merge) {
        CommitDraft.Ident author =
                CommitText.author(context.repository().commit(context.change().getStatus().branch.changeCommit));
        return merge.message().split("\n\n", 2)[1].stripTrailing()
                + (pull.own() ? "\nCo-authored-by: " + author.name() + " <" + author.email() + ">" : "");
    }
}
