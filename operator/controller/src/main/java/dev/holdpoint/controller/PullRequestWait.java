package dev.holdpoint.controller;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.Flow;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.Optional;

/** The two steps of the controller that must wait for the pull request. All others go on while the forge is down. */
final class PullRequestWait {
    private PullRequestWait() {}

    /** The decision to wait instead; empty if the step may be taken. */
    static Optional<FlowDecision<Step>> before(
            FlowDecision<Step> decision, ControllerSnapshot seen, ChangeContext context) {
        PullRequestStatus pull = context.change().getStatus().pullRequest;
        if (!context.settings().hasForge()) {
            return Optional.empty();
        }
        // Somebody may have closed it to stop the apply.
        if (decision.step() instanceof Step.StartApply && (pull == null || pull.problem != null)) {
            return Optional.of(new FlowDecision<>(
                    new Step.Wait(), "approved; the apply waits until the pull request can be read", Actor.HOLDPOINT));
        }
        // Deleting the branch closes the pull request, which can then no longer be marked as merged.
        if (decision.step() instanceof Step.CleanUp && pull != null && pull.state == PullRequestState.Open) {
            Actor next = decision.next() == Actor.NOBODY ? Actor.HOLDPOINT : decision.next();
            return Optional.of(new FlowDecision<>(new Step.Wait(), Flow.outcome(seen), next));
        }
        return Optional.empty();
    }
}
