package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.review.text.ChangeProgress;
import java.util.Optional;

/**
 * Builds the message for a failed change. If an apply ends before taking the lock, the attestor knows and records only
 * that; the run reports the reason to the operator. The operator keeps it only in memory, so a reason that is already
 * in the status is preserved.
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
                        .or(() -> Optional.of(ChangeProgress.of(status).message())
                                .filter(before -> before.startsWith(end + SAID)))
                        .orElse(end));
    }
}
