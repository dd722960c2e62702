package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Limits how often the pull request of many stacks is read for progress alone. Each of its changes updates its status dozens of times,
 * and every update of the pull request reads the forge and all those changes. Thread-safe.
 */
final class ProgressPause {
    private static final Duration PAUSE = RequeueIntervals.RUNNING;

    private final Clock steady;
    /** By the label of a group, or by the UID of a split change. */
    private final BoundedCache<Instant> updated = new BoundedCache<>();

    ProgressPause(Clock steady) {
        this.steady = steady;
    }

    /** Empty if the pull request is to be updated now. */
    Optional<Duration> remaining(InfrastructureChange change) {
        return updated.get(key(change))
                .filter(any -> isProgress(change))
                .map(last -> Duration.between(steady.instant(), last.plus(PAUSE)))
                .filter(left -> left.compareTo(RequeueIntervals.LAGGING) > 0);
    }

    void updated(InfrastructureChange change) {
        if (isWide(change)) {
            updated.put(key(change), steady.instant());
        }
    }

    /** Whether the change is one of many on its pull request, and nobody has to act on its status. */
    static boolean isProgress(InfrastructureChange change) {
        ChangeProgress progress = ChangeProgress.of(change);
        ChangeStatus status = progress.status();
        boolean awaitsMerge =
                progress.phase() == Phase.Applied && status.outcome != null && status.outcome.merged == null;
        return isWide(change)
                && progress.waitsFor(Actor.HOLDPOINT)
                && (!progress.hasEnded() || awaitsMerge)
                && status.pullRequest != null
                && Withdrawals.of(change).isEmpty();
    }

    /** A split change counts once all its members exist, because the update of its pull request creates them. */
    private static boolean isWide(InfrastructureChange change) {
        return ParentChanges.isSplit(change)
                ? change.getStatus().members.size() > NameList.FEW
                        && change.getStatus().members.stream().allMatch(member -> member.change != null)
                : ChangeGroup.stacksOf(change).size() > NameList.FEW;
    }

    private static String key(InfrastructureChange change) {
        return change.getMetadata()
                .getLabels()
                .getOrDefault(ChangeGroup.LABEL, change.getMetadata().getUid());
    }
}
