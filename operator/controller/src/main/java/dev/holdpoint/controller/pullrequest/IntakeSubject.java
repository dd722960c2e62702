package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One ordinary pull request at one moment.
 *
 * @param source the head without the neutral commits on top
 * @param all its changes, oldest first
 * @param group its newest change, with those that are planned together with it
 * @param failed the change that opened it, if it is Holdpoint's own
 * @param split whether it belongs to the context's change, which is split into one change per stack
 */
record IntakeSubject(
        PullRequestDependencies parts,
        Discussion discussion,
        String source,
        List<InfrastructureChange> all,
        Optional<ChangeGroup> group,
        Optional<InfrastructureChange> failed,
        boolean split) {
    private static final int MAX_BRANCH = 255;

    ChangeContext context() {
        return discussion.context();
    }

    Forge.PullRequest pull() {
        return discussion.pull();
    }

    List<InfrastructureChange> changes() {
        return group.map(ChangeGroup::changes).orElse(List.of());
    }

    /** Any of the newest changes. They differ only in their stack and its files. */
    Optional<InfrastructureChange> last() {
        return changes().stream().findFirst();
    }

    /** The accounts that pushed edits. Nobody's push to a split change's branch is taken up. */
    SortedSet<Long> editors() {
        return split
                ? new TreeSet<>()
                : context().pullRequestCommits().editors(discussion.forge().pushes(pull()), pull().headCommit());
    }

    Optional<IntakeSnapshot.Latest> latest() {
        return last().filter(last -> failed.isEmpty() || Retries.isRetry(last))
                .map(last -> new IntakeSnapshot.Latest(
                        ChangeGroup.isMember(last),
                        ChangeOrigin.pullRequest(last).orElseThrow().commit().equals(source),
                        isBeingApplied(),
                        changes().stream().allMatch(IntakeSubject::isAbandoned),
                        changes().stream()
                                .flatMap(it -> Withdrawals.of(it).stream())
                                .toList(),
                        drafts()));
    }

    private IntakeSnapshot.Drafts drafts() {
        List<InfrastructureChange> drafts =
                changes().stream().filter(it -> it.getSpec().stillDraft()).toList();
        if (drafts.isEmpty()) {
            return IntakeSnapshot.Drafts.NONE;
        }
        return drafts.stream()
                        .anyMatch(it -> Phases.stage(ChangeGroup.phase(it)).isEnd())
                ? IntakeSnapshot.Drafts.ENDED
                : IntakeSnapshot.Drafts.OPEN;
    }

    private static boolean isAbandoned(InfrastructureChange change) {
        return Phases.stage(ChangeGroup.phase(change)).isEnd()
                && !PlanScopes.isAppliedInFull(change)
                && PlanHeads.isOnSource(change)
                && change.getStatus().pullRequest != null
                && change.getStatus().pullRequest.state != PullRequestState.Open;
    }

    private boolean isBeingApplied() {
        return changes().stream()
                .anyMatch(change -> ChangeGroup.phase(change) == Phase.Applying
                        || (ChangeGroup.phase(change) == Phase.Applied
                                && change.getStatus().pullRequest.state == PullRequestState.Open));
    }

    void notice(String text) {
        parts.display().notice(discussion.forge(), pull().number(), text);
    }

    /** Plan commits never go to a branch that Holdpoint itself reads. */
    boolean mayPush() {
        String branch = pull().head();
        String ref = RefNames.HEADS + branch;
        return split
                || (!branch.isEmpty()
                        && branch.length() <= MAX_BRANCH
                        && !ref.equals(RefNames.LEDGER)
                        && !ref.startsWith(RefNames.MODULES)
                        && parts.client().resources(ChangeRepository.class).list().getItems().stream()
                                .noneMatch(repository ->
                                        repository.getSpec().baseBranch.equals(branch)));
    }
}
