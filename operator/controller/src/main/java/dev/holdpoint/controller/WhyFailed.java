package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import java.util.Optional;

/**
 * Why a change failed. Of an apply that ended before it had the lock the attestor knows that much and writes it; why it ended, its
 * run told the operator. That remembers it in memory alone, so what was written once stays.
 */
final class WhyFailed {
    private static final String SAID = "; its run said: ";

    private WhyFailed() {}

    /**
     * Empty when no outcome is written.
     *
     * @param said by the run, if this process remembers it
     */
    static Optional<String> of(ChangeStatus status, Optional<String> said) {
        return Optional.ofNullable(status.outcome)
                .map(outcome -> outcome.message)
                .map(end -> said.filter(words -> !end.contains(words))
                        .map(words -> end + SAID + words)
                        .or(() -> Optional.ofNullable(status.message).filter(before -> before.startsWith(end + SAID)))
                        .orElse(end));
    }
}
