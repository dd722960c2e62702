package dev.holdpoint.core.flow;

/**
 * A state machine's decision: the next step, the reason for it, and who must act.
 *
 * @param step the only effect of this reconcile
 * @param because one sentence for the change's status
 * @param next who must act for the change to move on
 */
public record FlowDecision<S>(S step, String because, Actor next) {}
