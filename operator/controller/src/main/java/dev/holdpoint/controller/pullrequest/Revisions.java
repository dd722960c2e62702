package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Hands the pull request of a superseded change over to its revision, so that the conversation stays in one place. */
public record Revisions(
        Function<InfrastructureChange, Optional<InfrastructureChange>> predecessor,
        Function<InfrastructureChange, Optional<InfrastructureChange>> successor) {
    /** The change that this one supersedes, if its pull request is open, unless it is being applied or has ended otherwise. */
    Optional<InfrastructureChange> toContinue(InfrastructureChange change) {
        return predecessor
                .apply(change)
                .filter(older -> !(ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest) && hasOwnOpen(older))
                .filter(older -> handsOver(older)
                        ? successor
                                .apply(older)
                                .filter(newer -> newer.getMetadata()
                                        .getUid()
                                        .equals(change.getMetadata().getUid()))
                                .isPresent()
                        : ChangeGroup.phase(older) != Phase.Applying
                                && !Phases.stage(ChangeGroup.phase(older)).isEnd());
    }

    /** Whether the change has ended in a way that lets its revision have the pull request. */
    static boolean handsOver(InfrastructureChange change) {
        return ChangeGroup.phase(change) == Phase.Superseded || isUnfinished(change);
    }

    /** Whether the change's apply failed or was partial, so that its pull request may be retried. */
    static boolean isUnfinished(InfrastructureChange change) {
        return PlanScopes.isAppliedInPart(change)
                || (ChangeGroup.phase(change) == Phase.Failed && FailedChanges.canContinue(change));
    }

    /** Whether an unfinished change has a revision that got another pull request, and was not given up. */
    boolean continuesElsewhere(InfrastructureChange change) {
        return isUnfinished(change)
                && successor
                        .apply(change)
                        .filter(newer -> !Set.of(Phase.Withdrawn, Phase.Expired).contains(ChangeGroup.phase(newer)))
                        .flatMap(Revisions::number)
                        .filter(other -> !number(change).equals(Optional.of(other)))
                        .isPresent();
    }

    private static boolean hasOwnOpen(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus())
                        .map(status -> status.pullRequest)
                        .filter(pull -> pull.branch != null && pull.state == PullRequestState.Open)
                        .isPresent()
                && !ChangeConditions.isMergedByMembers(change.getStatus());
    }

    /** The revision that has taken this change's pull request over, or will. */
    Optional<InfrastructureChange> heir(InfrastructureChange change) {
        return Optional.of(change)
                .filter(it ->
                        handsOver(it) && hasOwnOpen(it) && !(ChangeOrigin.of(it) instanceof ChangeOrigin.PullRequest))
                .flatMap(successor)
                .filter(newer -> number(newer)
                        .map(change.getStatus().pullRequest.number::equals)
                        .orElseGet(() -> !Phases.stage(ChangeGroup.phase(newer)).isEnd()
                                && !PullRequestObserver.isUninvited(newer, () -> true)));
    }

    static Optional<Long> number(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus())
                .map(status -> status.pullRequest)
                .map(pull -> pull.number);
    }
}
