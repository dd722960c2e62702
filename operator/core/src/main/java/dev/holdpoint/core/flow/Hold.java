package dev.holdpoint.core.flow;

/** Why a step waits, and for whom. */
public record Hold(String because, Actor next, WaitCause cause) {

    public Hold(String because, Actor next, WaitReason reason) {
        this(because, next, reason.cause());
    }

    <S> FlowDecision<S> decision(S step) {
        return new FlowDecision<>(step, because, next).on(cause);
    }
}
