package dev.holdpoint.core.flow;

import java.util.Optional;

/**
 * A state machine's decision: the next step, the reason for it, and who must act.
 *
 * @param step the only effect of this reconcile
 * @param because one sentence for the change's status
 * @param next who must act for the change to move on
 * @param obstacle present if a command can help
 */
public record FlowDecision<S>(S step, String because, Actor next, WaitCause cause, Optional<RunObstacle> obstacle) {
    public FlowDecision(S step, String because, Actor next) {
        this(step, because, next, WaitReason.of(next).cause(), Optional.empty());
    }

    FlowDecision<S> with(RunObstacle found) {
        return new FlowDecision<>(step, because, next, cause, Optional.of(found));
    }

    FlowDecision<S> on(WaitReason reason) {
        return on(reason.cause());
    }

    FlowDecision<S> on(WaitCause awaited) {
        return new FlowDecision<>(step, because, next, awaited, obstacle);
    }
}
