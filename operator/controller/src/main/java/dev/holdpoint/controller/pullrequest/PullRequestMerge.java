package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forge.CommitStatus;
import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.review.derive.RoundDerivation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Brings applied edits to the base branch. The forge merges the pull request if the settings say so and it has exactly those edits.
 * Otherwise the operator pushes them, or says who must act.
 */
public final class PullRequestMerge {
    /** A forge can refuse a merge in the moment after our status has turned green. */
    private static final int REFUSALS = 7;

    /** About three minutes, for a forge that is down or still checking. The stack's next change waits for the merge. */
    private static final int DELAYS = 40;

    private static final Duration RECHECK = Duration.ofSeconds(30);

    private final PullRequestDependencies parts;
    private final AffectedStacks stacks;
    private final BoundedCache<Integer> attempts = new BoundedCache<>();

    PullRequestMerge(PullRequestDependencies parts) {
        this.parts = parts;
        this.stacks = new AffectedStacks(parts.ports().settings());
    }

    /** @param merge the merge commit of the applied change commits, on the head of the base branch */
    public Outcome merge(ChangeContext context, CommitDraft merge) {
        Optional<String> head = head(context);
        Optional<String> complete = head.filter(
                it -> new PlanHeads(context, parts.changes()).hasEdits(it) && isCovered(context, it, merge));
        boolean byForge = context.settings().hasForge()
                && context.settings().repository().getSpec().forge.merge == MergeMode.PullRequest;
        Optional<String> refusal = Optional.empty();
        if (byForge) {
            if (!archive(context, merge)) {
                return Outcome.DONE;
            }
            Optional<Forge.MergeResult> result = complete.filter(it -> ThreeWayMerge.giveTheSame(
                            context.repository(),
                            merge.parents().getFirst(),
                            it,
                            context.repository().write(merge)))
                    .flatMap(it -> askForge(context, it, merge));
            if (result.isPresent()) {
                String why = why(result.get());
                int attempt = attempts.get(context.uid()).orElse(0) + 1;
                attempts.put(context.uid(), attempt);
                if (why.isEmpty()) {
                    return Outcome.DONE;
                }
                if (attempt < (result.get() instanceof Forge.MergeResult.Refused ? REFUSALS : DELAYS)) {
                    return Outcome.waits(
                            "applied; waiting for the forge to merge the pull request: " + why,
                            now().plus(RequeueIntervals.LAGGING.multipliedBy(attempt + 1L)));
                }
                refusal = Optional.of(why);
            }
        }
        List<String> heads = Stream.concat(complete.stream(), linkedSource(context, merge).stream())
                .toList();
        RefMove move = new RefMove(
                context.baseRef(),
                context.refs().at(context.baseRef()),
                Optional.of(context.repository().write(withHeads(context.repository(), merge, heads))));
        if (!(context.repository().push(List.of(move)) instanceof PushResult.Denied denied)) {
            return Outcome.DONE;
        }
        return refusal.map(why -> awaits(
                        Actor.PLATFORM,
                        "the forge does not merge the pull request: " + why + ". Correct that, or merge it by hand"))
                .or(() -> head.filter(any -> byForge).flatMap(it -> byHand(context, it)))
                .orElseGet(() -> awaits(
                        Actor.PLATFORM,
                        "the Git server does not let the operator move " + denied.ref() + ": " + denied.why()
                                + "; give its account that right, or have an administrator run `git fetch origin "
                                + RoundDerivation.branch(context.change())
                                + " && git merge " + context.change().getStatus().branch.changeCommit
                                + " && git push` on the base branch"));
    }

    private Instant now() {
        return parts.ports().clock().instant();
    }

    private Outcome awaits(Actor actor, String why) {
        return Outcome.awaits(
                actor, "applied, but not merged, so the stack's other changes wait: " + why, now().plus(RECHECK));
    }

    /** The head of the pull request that shows the change. */
    private static Optional<String> head(ChangeContext context) {
        InfrastructureChange change = context.change();
        if (PlanHeads.isOnSource(change)) {
            return sourceHead(context);
        }
        return Optional.ofNullable(change.getStatus().pullRequest)
                .filter(pull -> pull.number != null)
                .flatMap(pull ->
                        context.refs().at(pull.branch == null ? context.branchRef() : "refs/heads/" + pull.branch));
    }

    private static Optional<String> sourceHead(ChangeContext context) {
        return context.repository().bring(context.refs(), context.change().getSpec().source.pullRequest.ref)
                        instanceof UntrustedRef.Here(var head)
                ? Optional.of(head)
                : Optional.empty();
    }

    /** The head of a fork's pull request, whose plan is on another one. */
    private Optional<String> linkedSource(ChangeContext context, CommitDraft merge) {
        PullRequestSource source = context.change().getSpec().source.pullRequest;
        return source == null || PlanHeads.isOnSource(context.change())
                ? Optional.empty()
                : sourceHead(context)
                        .filter(head ->
                                context.pullRequestCommits().source(head).equals(source.commit)
                                        && isCovered(context, head, merge));
    }

    /** Whether this merge leaves nothing of the pull request to apply or to merge, so that its history may be merged too. */
    private boolean isCovered(ChangeContext context, String head, CommitDraft merge) {
        PullRequestCommits commits = context.pullRequestCommits();
        String source = commits.source(head);
        return ChangeGroup.of(context.change(), parts.changes())
                        .unappliedStacks()
                        .isEmpty()
                && commits.pending(source)
                        .filter(merge.writes().keySet()::containsAll)
                        .isPresent()
                && (context.isSignedByOperator(source) || !commits.hasChangeCommit(source));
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

    /**
     * Keeps the change commits, which a squash or a rebase leaves out of the base branch. They are the stacks' baselines, and pin
     * their modules. Returns false if another push came first.
     */
    private boolean archive(ChangeContext context, CommitDraft merge) {
        Optional<String> head = context.refs().at(Repository.APPLIED);
        List<String> missing = merge.parents().stream()
                .skip(1)
                .filter(commit -> !AppliedCommit.isKept(context, commit))
                .toList();
        if (missing.isEmpty()) {
            return true;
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
        return switch (context.repository().push(List.of(new RefMove(Repository.APPLIED, head, Optional.of(commit))))) {
            case PushResult.Done done -> true;
            case PushResult.LeaseLost lost -> false;
            case PushResult.Denied denied ->
                throw new Stalled("applied, but the Git server does not let the operator move " + denied.ref() + ": "
                        + denied.why() + "; give its account that right");
        };
    }

    /** Empty if the pull request is no longer open against the base branch. */
    private Optional<Forge.MergeResult> askForge(ChangeContext context, String head, CommitDraft merge) {
        try {
            Forge forge = parts.forges().of(context.settings().repository());
            return open(context, forge).map(pull -> {
                parts.display()
                        .status(
                                context,
                                forge,
                                pull,
                                head,
                                new CommitStatus(CommitStatus.State.SUCCESS, "Applied", pull.url()));
                return forge.merge(
                        pull,
                        head,
                        pull.title(),
                        body(context, pull, merge),
                        context.pullRequestCommits().rebasesLikeMerge(head));
            });
        } catch (Unavailable e) {
            return Optional.of(new Forge.MergeResult.NotYet(e.getMessage()));
        } catch (Stalled e) {
            return Optional.of(new Forge.MergeResult.Refused(e.getMessage()));
        }
    }

    private static Optional<Forge.PullRequest> open(ChangeContext context, Forge forge) {
        return forge.get(context.change().getStatus().pullRequest.number)
                .filter(pull -> pull.state() == PullRequestState.Open
                        && context.baseRef().equals("refs/heads/" + pull.base()));
    }

    /** The forge credits a squash to the account that opened the pull request, which may be the operator's. */
    private static String body(ChangeContext context, Forge.PullRequest pull, CommitDraft merge) {
        CommitDraft.Ident author =
                CommitText.author(context.repository().commit(context.change().getStatus().branch.changeCommit));
        return merge.message().split("\n\n", 2)[1].stripTrailing()
                + (pull.own() ? "\nCo-authored-by: " + author.name() + " <" + author.email() + ">" : "");
    }

    /** Empty if it is merged. */
    private static String why(Forge.MergeResult result) {
        return switch (result) {
            case Forge.MergeResult.Merged merged -> "";
            case Forge.MergeResult.HeadMoved moved -> "its head has moved";
            case Forge.MergeResult.NotYet(var why) -> "not yet: " + why;
            case Forge.MergeResult.Refused(var why) -> "refused: " + why;
        };
    }

    /** Turns the status green if the pull request has the applied edits, and its other edits affect no stack that Holdpoint applies. */
    private Optional<Outcome> byHand(ChangeContext context, String head) {
        if (stacks.unapplied(context, parts.ports().stateStore(), parts.changes(), head)
                        .filter(names -> stacks.onlyObserve(context, names))
                        .isEmpty()
                || !AffectedStacks.hasEditsOf(
                        context, head, context.change().getStatus().branch.changeCommit, Set.of())) {
            return Optional.empty();
        }
        Forge forge = parts.forges().of(context.settings().repository());
        return open(context, forge).map(pull -> {
            parts.display()
                    .status(
                            context,
                            forge,
                            pull,
                            head,
                            new CommitStatus(CommitStatus.State.SUCCESS, "Applied; merge it now", pull.url()));
            return awaits(
                    Actor.REQUESTER,
                    "the pull request has other edits too, which Holdpoint does not merge. Merge it now");
        });
    }
}
