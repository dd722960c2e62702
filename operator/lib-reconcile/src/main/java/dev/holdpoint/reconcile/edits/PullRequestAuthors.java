package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.HashSet;
import java.util.Set;

/** Decides whose pull requests are planned, and who counts as an author of one. */
public final class PullRequestAuthors {
    private PullRequestAuthors() {}

    public static boolean arePlanned(StackSpec stack) {
        return stack.triggers != null && stack.triggers.contains(StackTrigger.PullRequest);
    }

    /** Whether an account's commits are planned without permission: a person on the roster, or an agent that the stack lists. */
    public static boolean isTrusted(Roster roster, StackSpec stack, ForgeAccount account) {
        return roster.holderOf(account).isPresent()
                || roster.agentOf(account)
                        .filter(agent -> OtherStacks.allows(stack, agent.account()))
                        .isPresent();
    }

    /** Whether the change's pull request may edit the inputs of a stack: its own, or one that shares a file with it. */
    static boolean mayEdit(ChangeContext context, String name, StackSpec stack) {
        ChangeSpec spec = context.change().getSpec();
        Roster roster = context.settings().roster();
        return arePlanned(stack)
                && ForgeAccount.ofUserName(spec.requester)
                        .filter(author -> isTrusted(roster, stack, author)
                                || ChangeOrigin.pullRequest(context.change())
                                        .flatMap(ChangeOrigin.PullRequest::allowedBy)
                                        .flatMap(id -> roster.holderOf(new ForgeAccount(author.forge(), id)))
                                        .filter(person -> person.mayVoteOn(name))
                                        .isPresent())
                        .isPresent();
    }

    /** The changes of one of Holdpoint's branches, as namespace/name. The branch is named after the first, and its commits name the revisions. */
    public static Set<String> changesOn(Repository repository, String base, String branch, String head) {
        Set<String> changes = new HashSet<>();
        RefNames.changeOfBranch(branch).ifPresent(first -> changes.add(first.toString()));
        new PullRequestCommits(repository, base)
                .own(head)
                .forEach(
                        commit -> changes.addAll(CommitText.trailers(repository.commit(commit), ChangeMessage.CHANGE)));
        return changes;
    }

    /** The requester and authors of the split change or, from the ledger, the failed change whose branch a pull request has. */
    static Set<String> inherited(ChangeContext context, String base) {
        Set<String> authors = new HashSet<>();
        ParentChanges.of(context.change()).map(ParentChanges::authors).ifPresent(authors::addAll);
        if (!(ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest pull)
                || pull.parent().isPresent()
                || pull.branch().filter(RefNames::isOwn).isEmpty()) {
            return authors;
        }
        Set<String> changes =
                changesOn(context.repository(), base, pull.branch().get(), pull.commit());
        for (Proven entry : context.history().proven()) {
            entry.poll()
                    .filter(it -> changes.contains(it.template().subject().id().toString()))
                    .map(VoteContext::origin)
                    .ifPresent(origin -> {
                        authors.add(origin.requester());
                        authors.addAll(origin.emails());
                    });
        }
        return authors;
    }
}
