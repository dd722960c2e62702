package dev.holdpoint.core.flow;

/** Why a step waits, and for whom. */
public record Hold(String because, Actor next) {
    <S> FlowDecision<S> decision(S step) {
        return new FlowDecision<>(step, because, next);
    }
}
