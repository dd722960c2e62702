package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Verdict;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;

/** Determines until when a stack counts as disposable, so that its data may be destroyed. */
public final class Disposal {
    /** One of them speaks of each thing that goes. */
    private static final Set<String> DESTROYING =
            Set.of("mass-destroy", "stateful-destroy", "destroy", "destroy-of-unknown");

    private Disposal() {}

    /** The last day; empty in production, and where that day is over or cannot be read. */
    public static Optional<LocalDate> until(StackSpec stack, Instant at) {
        boolean marked = stack.disposable != null && stack.disposable.until != null;
        if (!marked || stack.stage == null || stack.stage == Stage.Production) {
            return Optional.empty();
        }
        try {
            return Optional.of(LocalDate.parse(stack.disposable.until)).filter(day -> at.isBefore(end(day)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * When a round ends: what was approved because the stack may be lost is not applied when it may not any more.
     *
     * @param usual when it would end in any other stack
     */
    static Instant end(Instant usual, Optional<LocalDate> until, Verdict verdict) {
        boolean destroys = verdict.findings().stream().map(Finding::rule).anyMatch(DESTROYING::contains);
        return until.map(Disposal::end)
                .filter(end -> destroys && end.isBefore(usual))
                .orElse(usual);
    }

    /** The first moment at which it does not count any more. */
    private static Instant end(LocalDate until) {
        return until.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    }
}
