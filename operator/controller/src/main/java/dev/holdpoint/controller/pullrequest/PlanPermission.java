package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.settings.RecordedStack;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether a commit of a pull request may be planned. A plan runs the commit's code, so a fork, or an author or pusher who is not on
 * the roster, needs an approver's permission for that exact commit.
 *
 * @param allowedBy the forge id of the approver who gave it
 */
record PlanPermission(boolean granted, Optional<Long> allowedBy) {
    static PlanPermission of(
            Discussion discussion,
            RecordedStack stack,
            String commit,
            Set<Long> pushers,
            List<CommentCommand> commands) {
        Forge.PullRequest pull = discussion.pull();
        Roster roster = discussion.context().settings().roster();
        Set<Long> authors = new HashSet<>(pushers);
        if (!pull.own()) {
            authors.add(pull.author());
        }
        boolean trusted = !pull.head().isEmpty()
                && authors.stream()
                        .allMatch(id -> PullRequestAuthors.isTrusted(roster, stack.spec(), discussion.account(id)));
        if (trusted && !pull.own()) {
            return new PlanPermission(true, Optional.empty());
        }
        Set<String> involved = roster.isSolo()
                ? Set.of()
                : authors.stream()
                        .flatMap(id -> roster.behind(discussion.account(id)).stream())
                        .collect(Collectors.toSet());
        // The pull request of a failed change has no author on the roster, so the approver who asks for the retry
        // stands in.
        Optional<Long> approver = commands.stream()
                .filter(command -> discussion.isApprover(command.author(), stack.name()))
                .filter(command -> command.request() instanceof CommentCommand.Plan plan
                        && (trusted
                                || (plan.commit().equals(Optional.of(commit))
                                        && Collections.disjoint(
                                                involved, roster.behind(discussion.account(command.author()))))))
                .map(CommentCommand::author)
                .findFirst();
        return new PlanPermission(approver.isPresent(), approver);
    }
}
