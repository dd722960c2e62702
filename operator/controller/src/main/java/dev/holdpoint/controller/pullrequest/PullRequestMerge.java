package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.pullrequest.MergeFlow;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.MergeStep;
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs {@link MergeFlow} for an applied change, and performs its steps. */
public final class PullRequestMerge {
    private final PullRequestDependencies parts;
    private final Consumer<InfrastructureChange> wake;

    /** By pull request, the head that the forge last refused. A restart costs one more attempt. */
    private final BoundedCache<String> refused = new BoundedCache<>();

    /** By pull request, the head for which reviews were requested. */
    private final BoundedCache<String> requested = new BoundedCache<>();

    /** @param wake has the controller try the merge again */
    PullRequestMerge(PullRequestDependencies parts, Consumer<InfrastructureChange> wake) {
        this.wake = wake;
        this.parts = parts;
    }

    /** @param merge the merge commit of the applied change commits, on the head of the base branch */
    public Outcome merge(ChangeContext context, CommitDraft merge) {
        MergeObserver seen = new MergeObserver(parts, context, merge, pull -> hasHead(refused, pull));
        Clock clock = parts.ports().clock();
        MergeSnapshot snapshot = seen.snapshot(clock.instant());
        return switch (Replies.run(
                steps -> MergeFlow.decide(snapshot, steps),
                (MergeStep step) -> perform(step, seen, seen::pull),
                MergeStep.Last.class)) {
            case MergeStep.Done done -> Outcome.DONE;
            case MergeStep.Wait(var hold, var delay) ->
                Outcome.awaits(hold, clock.instant().plus(delay));
        };
    }

    private static boolean hasHead(BoundedCache<String> heads, Forge.PullRequest pull) {
        return heads.get(pull.url()).equals(Optional.of(pull.headCommit()));
    }

    private Reply perform(MergeStep step, MergeObserver seen, Supplier<Forge.PullRequest> target) {
        ChangeContext context = seen.context;
        return switch (step) {
            case MergeStep.Action action ->
                switch (action) {
                    case KEEP_COMMITS -> keep(context, seen.merge);
                    case UPDATE_BRANCH ->
                        parts.neutralCommits()
                                .mergeBase(context, target.get(), target.get().headCommit())
                                .reply();
                    case MERGE -> attempt(seen, target.get());
                    case PUSH_EXTRA -> seen.extra.get().push();
                    case OPEN_EXTRA -> seen.extra.get().open();
                    case REQUEST_REVIEWS -> requestReviews(seen.extra.get());
                    case PUSH ->
                        Pushes.move(
                                context,
                                context.baseRef(),
                                context.refs().at(context.baseRef()),
                                context.repository()
                                        .write(withHeads(context.repository(), seen.merge, seen.completeHeads())));
                };
            case MergeStep.SetGreen(var description) -> {
                Forge.PullRequest pull = target.get();
                parts.display()
                        .status(
                                context,
                                seen.forge(),
                                pull,
                                pull.headCommit(),
                                new CommitStatus(CommitStatus.State.SUCCESS, description, pull.url()));
                yield Reply.DONE;
            }
            case MergeStep.OnExtra(var inner) -> {
                // The first such step comes before the reviews are read, so none is missed.
                InfrastructureChange outline = PrunedItemStore.of(context.change());
                parts.poller()
                        .onNextUpdate(seen.forge(), seen.extra.get().pull().number(), () -> wake.accept(outline));
                yield perform(inner, seen, seen.extra.get()::pull);
            }
            case MergeStep.Last last -> Reply.DONE;
        };
    }

    private Reply attempt(MergeObserver seen, Forge.PullRequest pull) {
        Reply reply = askForge(seen.context, seen.forge(), pull, body(seen.context, pull, seen.merge));
        if (reply instanceof Reply.Denied) {
            refused.put(pull.url(), pull.headCommit());
        }
        return reply;
    }

    private Reply requestReviews(ExtraPullRequest extra) {
        if (!hasHead(requested, extra.pull())) {
            extra.requestReviews();
            requested.put(extra.pull().url(), extra.pull().headCommit());
        }
        return Reply.DONE;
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
        Optional<String> head = context.refs().at(RefNames.APPLIED);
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
                        "Keep the applied commit of " + context.id() + "\n",
                        merge.signer()));
        return Pushes.move(context, RefNames.APPLIED, head, commit);
    }

    static Reply askForge(ChangeContext context, Forge forge, Forge.PullRequest pull, String body) {
        String head = pull.headCommit();
        String title = CommitStyle.of(context.settings().repository().getSpec()).prefixed(pull.title());
        return switch (forge.merge(
                pull, head, title, body, context.pullRequestCommits().rebasesLikeMerge(head))) {
            case Forge.MergeResult.Merged merged -> {
                context.repository().refresh();
                yield Reply.DONE;
            }
            case Forge.MergeResult.HeadMoved moved -> Reply.MOVED;
            case Forge.MergeResult.NotYet(var why) -> new Reply.NotYet(why);
            case Forge.MergeResult.Refused refused
            when refused.equals(Forge.MergeResult.NO_REBASE) && RefNames.isPullRequestBranch(pull.head()) ->
                new Reply.NoRebase();
            case Forge.MergeResult.Refused(var why) -> new Reply.Denied(why);
        };
    }

    /** The forge credits a squash to the account that opened the pull request, which may be the operator's. */
    private static String body(ChangeContext context, Forge.PullRequest pull, CommitDraft merge) {
        byte[] edits = context.repository().commit(context.change().getStatus().branch.changeCommit);
        CommitDraft.Ident author = CommitText.author(edits);
        return merge.message().split("\n\n", 2)[1].stripTrailing()
                + (pull.own()
                        ? "\nCo-authored-by: " + author.name() + " <" + author.email() + ">"
                                + ExtraPullRequest.coAuthors(edits)
                        : "");
    }
}
