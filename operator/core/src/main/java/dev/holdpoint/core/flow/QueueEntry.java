package dev.holdpoint.core.flow;

import java.time.Instant;

/**
 * One change in the {@link PlanQueue}.
 *
 * @param request the same for all stacks of a pull request
 * @param since when it joined
 * @param approvedBefore whether its previous round had an approval
 */
public record QueueEntry(
        String uid,
        String requester,
        String request,
        String stack,
        Instant since,
        boolean approvedBefore,
        State state) {
    public sealed interface State {}

    /** Waits for a turn. */
    public record InLine() implements State {}

    /** Waits for an apply of its stack, and has no position meanwhile. */
    public record AfterApply() implements State {}

    /**
     * Has its turn.
     *
     * @param countsUntil after this moment the change goes on, but no longer keeps another waiting
     */
    public record Planning(Instant startedAt, Instant countsUntil) implements State {}

    /** Its apply has started, which needs no turn but may take one from the plans. */
    public record Applying(Instant countsUntil) implements State {}

    public QueueEntry in(State next) {
        return new QueueEntry(uid, requester, request, stack, since, approvedBefore, next);
    }

    /** Whether it counts against the limit. */
    boolean counts(Instant now) {
        return switch (state) {
            case InLine line -> false;
            case AfterApply after -> false;
            case Planning planning -> now.isBefore(planning.countsUntil());
            case Applying applying -> now.isBefore(applying.countsUntil());
        };
    }
}
