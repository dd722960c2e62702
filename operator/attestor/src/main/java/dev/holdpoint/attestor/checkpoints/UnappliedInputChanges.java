package dev.holdpoint.attestor.checkpoints;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.branch.InputHistory;
import dev.holdpoint.reconcile.branch.MissingApplies;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the finished changes that edited the inputs of a stack which has not applied those edits, such as a shared module. Their
 * authors cannot approve that stack's next plan, and only the ledger names them all. Reviews also name the applied changes that
 * the base branch has lost.
 */
final class UnappliedInputChanges {

    /** {@link InputHistory} lists no more commits for one stack. */
    private static final int MAX_PER_STACK = 200;

    /** A change can be merged while a stack applies, and then ends this many changes before it at most. */
    private static final int OVERTAKEN = 100;

    private final History history;
    private final Repository git;
    private final String base;
    private final Map<String, AppliedCommit> applied;

    /** Newest first. */
    private final List<Edit> edits = new ArrayList<>();

    private final Map<String, Set<String>> touched = new HashMap<>();

    /** @param merged the commit that brought the edits to the base branch, if the ledger has it; else the change commit */
    private record Edit(String uid, String commit, String merged) {}

    UnappliedInputChanges(History history, Repository git, Refs refs, String base) {
        this.history = history;
        this.git = git;
        this.base = base;
        this.applied = AppliedCommit.byStack(history, history.proven(), refs);
        for (Proven proven : history.proven().reversed()) {
            if (proven.fact() instanceof ChangeEnded end) {
                String uid = end.subject().uid();
                Stream.concat(
                                end
                                        .order()
                                        .flatMap(order -> history.approval(order.place()))
                                        .map(PlanApproved::template)
                                        .stream(),
                                history.polls(uid).stream().map(VoteContext::template))
                        .map(template -> template.subject().changeCommit())
                        .distinct()
                        .forEach(commit -> edits.add(
                                new Edit(uid, commit, end.mergeCommit().orElse(commit))));
            }
        }
    }

    /** Their UIDs. */
    Set<String> of(List<InfrastructureStack> stacks) {
        Set<String> merges = new HashSet<>();
        Set<String> uids = new HashSet<>();
        for (InfrastructureStack stack : stacks) {
            AppliedCommit last = applied.get(stack.getMetadata().getName());
            if (last != null) {
                unapplied(stack.getSpec(), last).forEach(edit -> merges.add(edit.merged()));
                if (last.in(git, base).isEmpty()) {
                    MissingApplies.of(
                                    history,
                                    history.proven(),
                                    stack.getMetadata().getName(),
                                    git,
                                    base)
                            .uids()
                            .forEach(uids::add);
                }
            }
        }
        // A squash is attributed to its changes only if they explain all of its files, so a group is kept whole.
        edits.stream()
                .filter(edit -> merges.contains(edit.merged()))
                .map(Edit::uid)
                .forEach(uids::add);
        return uids;
    }

    private Stream<Edit> unapplied(StackSpec stack, AppliedCommit last) {
        InputHistory inputs = new InputHistory(git, stack, base);
        Optional<String> since = last.in(git, base);
        long later = edits.stream()
                .takeWhile(edit -> !edit.commit().equals(last.changeCommit()))
                .count();
        return edits.stream()
                .limit(later + OVERTAKEN)
                .filter(edit -> inputs.isAffectedBy(touched.computeIfAbsent(edit.commit(), this::paths)))
                .filter(edit -> git.contains(base, edit.merged()))
                .filter(edit -> since.filter(commit -> git.contains(commit, edit.merged()))
                        .isEmpty())
                .limit(MAX_PER_STACK);
    }

    /** None for a commit that is on no branch any more. */
    private Set<String> paths(String commit) {
        return git.contains(commit, commit)
                ? CommitText.parents(git.commit(commit)).stream()
                        .findFirst()
                        .map(parent -> git.touched(parent, commit).keySet())
                        .orElse(Set.of())
                : Set.of();
    }
}
