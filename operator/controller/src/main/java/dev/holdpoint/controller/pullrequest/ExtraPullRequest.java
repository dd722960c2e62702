package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.OnBase;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The pull request for applied edits that the change's own cannot bring to the base branch. It is found by the name of its branch. */
final class ExtraPullRequest {

    private static final String CO_AUTHOR = "Co-authored-by";

    private final ChangeContext context;
    private final Forge forge;
    private final CommitDraft merge;
    private final List<InfrastructureChange> applied;
    private final String branch;
    private final LazyFact<Optional<Forge.PullRequest>> open = new LazyFact<>(this::findOpen);

    /** @param merge the merge commit of the applied change commits, on the head of the base branch */
    ExtraPullRequest(ChangeContext context, Forge forge, Changes changes, CommitDraft merge) {
        this.context = context;
        this.forge = forge;
        this.merge = merge;
        this.applied = ChangeGroup.of(context.change(), changes).applied().stream()
                .filter(it -> merge.parents().contains(it.getStatus().branch.changeCommit))
                .sorted(Comparator.comparing(it -> ChangeGroup.appliedAt(it).orElse(Instant.MAX)))
                .toList();
        // Every stack of a group must find the same name, and a merged change deletes the branch that has its name.
        this.branch = RefNames.extraBranch(ChangeIds.of(applied.stream()
                .filter(it -> !isMerged(context.with(it)))
                .findFirst()
                .orElse(context.change())));
    }

    private static boolean isMerged(ChangeContext member) {
        return OnBase.mergedAs(member).isPresent()
                || OnBase.holds(member, member.change().getStatus().branch.changeCommit);
    }

    private String ref() {
        return RefNames.HEADS + branch;
    }

    private Optional<String> head() {
        return context.refs().at(ref());
    }

    /** Empty if the pull request is open with exactly the applied edits. */
    Optional<MergeSnapshot.Extra> missing() {
        if (head().isEmpty()) {
            return Optional.of(MergeSnapshot.Extra.Missing.NO_BRANCH);
        }
        if (context.refs().unread().containsKey(ref()) || !isExact(head().orElseThrow())) {
            return Optional.of(MergeSnapshot.Extra.Missing.OTHER_EDITS);
        }
        return open.get().isEmpty() ? Optional.of(MergeSnapshot.Extra.Missing.NOT_OPEN) : Optional.empty();
    }

    /** The history must be ours too: another change whose commit is in it would count as merged. */
    private boolean isExact(String head) {
        Repository repository = context.repository();
        String source = context.pullRequestCommits().source(head);
        return context.isSignedByOperator(source)
                && CommitText.trailers(repository.commit(source), ChangeMessage.BRANCH)
                        .contains(branch)
                && !repository.contains(context.baseHead(), source)
                && ThreeWayMerge.giveTheSame(
                        repository, MergeRule.GIT, context.baseHead(), head, repository.write(merge));
    }

    private Optional<Forge.PullRequest> findOpen() {
        return forge.listOpen().stream()
                .filter(pull -> pull.head().equals(branch) && pull.base().equals(base()))
                .findFirst();
    }

    private String base() {
        return context.settings().repository().getSpec().baseBranch;
    }

    /** The pull request with the head that was checked; the forge may show another. */
    Forge.PullRequest pull() {
        return open.get().orElseThrow().at(head().orElseThrow());
    }

    /**
     * A commit with one parent suits every merge method. Without edits it keeps the change commits as parents, because a rebase would drop it.
     * The requester stays its author, because that bars them from approving a shared edit for the remaining stacks.
     */
    Reply push() {
        byte[] edits = context.repository().commit(context.change().getStatus().branch.changeCommit);
        String commit = context.repository()
                .write(new CommitDraft(
                        merge.writes().isEmpty() ? merge.parents() : List.of(context.baseHead()),
                        merge.tree(),
                        merge.writes(),
                        CommitText.author(edits),
                        merge.committer(),
                        merge.when(),
                        merge.message().stripTrailing() + "\n" + ChangeMessage.BRANCH + ": " + branch + coAuthors(edits)
                                + "\n",
                        merge.signer()));
        return Pushes.move(context, ref(), head(), commit);
    }

    /** The trailers that name a change commit's requester where the settings replace the author's address. */
    static String coAuthors(byte[] changeCommit) {
        return CommitText.trailers(changeCommit, CO_AUTHOR).stream()
                .map(it -> "\n" + CO_AUTHOR + ": " + it)
                .collect(Collectors.joining());
    }

    Reply open() {
        // Somebody may have merged the pull request since the refs were read.
        if (!context.repository().fetch().at(context.baseRef()).equals(Optional.of(context.baseHead()))) {
            return Reply.MOVED;
        }
        String origin = Optional.ofNullable(context.change().getStatus().pullRequest)
                .map(it -> it.url)
                .orElse("`" + context.id() + "`");
        forge.open(branch, base(), "Applied edits: " + ChangeMessage.title(context.change()), """
    This pull request has only those edits of %s that are **already applied**. Their stacks plan no other change until it is merged.

    Give it the reviews that the base branch requires, and Holdpoint merges it. Merging applies nothing.

    Holdpoint removes other edits from this branch, and opens a new pull request if this one is closed. To undo the edits, merge them and then propose a revert.
    """.formatted(origin));
        return Reply.DONE;
    }

    /** Asks the people who approved the plans or, after an auto-approval, the stack's approvers. A request would void a given approval. */
    void requestReviews() {
        Set<String> approvers = applied.stream()
                .flatMap(it -> it.getStatus().approval.approvers.stream())
                .collect(Collectors.toSet());
        Set<ForgeAccount> done = ForgeReview.latest(forge.reviews(pull().number())).stream()
                .filter(it -> !it.dismissed())
                .map(ForgeReview::account)
                .collect(Collectors.toSet());
        List<Long> accounts = ReviewerRequests.accounts(
                context.settings().roster().content().people().stream()
                        .filter(person -> approvers.isEmpty()
                                ? person.mayVoteOn(context.stack())
                                : approvers.contains(person.name())),
                forge,
                done);
        if (!accounts.isEmpty()) {
            forge.requestReviews(pull().number(), accounts, Forge.Renewal.NONE);
        }
    }
}
