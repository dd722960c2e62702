package dev.holdpoint.core.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides when an outdated plan is made again.
 *
 * @param inLine whether the change is approved, and waits only for its turn
 * @param ahead the first change in the stack's line, if that comes before this one
 * @param outdatedSince when the change began to wait
 * @param requested whether somebody asked for a new plan
 */
public record ReplanTurn(
        boolean inLine, LazyFact<Optional<String>> ahead, Optional<Instant> outdatedSince, boolean requested) {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    boolean hasCome(Instant now) {
        boolean overdue = !inLine
                && outdatedSince
                        .filter(since -> !now.isBefore(since.plus(LONGEST_WAIT)))
                        .isPresent();
        return requested || overdue || ahead.get().isEmpty();
    }

    /** The status message of an outdated round, which both roles write. */
    static String message(boolean approved) {
        return approved
                ? "approved, and in line: the plan is outdated, and is made again when this change is next"
                : "the plan is outdated, and is made again after the stack's approved changes, or in "
                        + LONGEST_WAIT.toMinutes() + " minutes";
    }

    /** Only a change in the line is woken when the first one leaves, so only it names that change. */
    static WaitCause cause(boolean approved, LazyFact<Optional<String>> ahead) {
        return approved ? WaitReason.LINE.cause().behind(ahead.get()) : WaitReason.OUTDATED_PLAN.cause();
    }
}
