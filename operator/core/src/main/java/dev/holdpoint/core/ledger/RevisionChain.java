package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.VoteContext;
import java.util.Optional;
import java.util.Set;

/**
 * The changes that share their rejections with one change: those of its pull request, and those that it supersedes, however indirectly.
 *
 * @param changes as namespace/name
 * @param stacks those that the current revision is planned for
 */
public record RevisionChain(String uid, Set<String> changes, Set<Long> pullRequests, Set<String> stacks) {
    public RevisionChain {
        changes = Set.copyOf(changes);
        pullRequests = Set.copyOf(pullRequests);
        stacks = Set.copyOf(stacks);
    }

    static RevisionChain of(String uid, Optional<Long> pullRequest) {
        return new RevisionChain(uid, Set.of(), pullRequest.map(Set::of).orElse(Set.of()), Set.of());
    }

    boolean includes(VoteContext round, Optional<Long> pullRequest) {
        ApprovalStatement.Subject subject = round.template().subject();
        return subject.uid().equals(uid)
                || changes.contains(subject.id().toString())
                || pullRequest.filter(pullRequests::contains).isPresent();
    }
}
