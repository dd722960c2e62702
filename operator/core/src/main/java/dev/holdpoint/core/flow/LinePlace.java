package dev.holdpoint.core.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * A change in the line of its stack. Only the first in line is planned again and gets an order, because its apply outdates all others.
 * The changes of one pull request have the same place in all their lines, so no two pull requests wait for each other.
 *
 * @param change namespace/name
 * @param since when its whole pull request was approved; empty until then
 * @param yieldsAt from when later changes may pass
 */
public record LinePlace(
        String change, FlowPhase phase, Actor next, Optional<Instant> since, Optional<Instant> yieldsAt) {
    /** A change whose turn has come often waits a moment for a push or a state copy. Letting the next one pass would waste a plan. */
    public static final Duration SHORT_DELAY = Duration.ofSeconds(30);

    public static final Comparator<LinePlace> ORDER = Comparator.comparing((LinePlace it) -> !it.hasOrder())
            .thenComparing(it -> it.since.orElse(Instant.MAX))
            .thenComparing(LinePlace::change);

    /** Whether later changes wait for this one. */
    public boolean blocks(Instant now) {
        if (yieldsAt.filter(end -> !now.isBefore(end)).isPresent()
                || next == Actor.PLATFORM
                || next == Actor.REQUESTER) {
            return false;
        }
        // A new round names the approvers until the attestor has counted the approvals that it keeps.
        return hasOrder()
                || (since.isPresent()
                        && (phase == FlowPhase.AWAITING_APPROVAL
                                || (phase == FlowPhase.PLANNING && next == Actor.HOLDPOINT)));
    }

    /** Whether the change has its stack's lock or lacks its merge, and only a person can end that. */
    public boolean stallsStack() {
        return (phase == FlowPhase.APPLYING || phase == FlowPhase.APPLIED)
                && next != Actor.HOLDPOINT
                && next != Actor.NOBODY;
    }

    private boolean hasOrder() {
        return phase == FlowPhase.APPROVED || phase == FlowPhase.APPLYING;
    }

    /** The same change at another place; without one it comes last. */
    public LinePlace at(Optional<Instant> place) {
        return new LinePlace(change, phase, next, place, yieldsAt);
    }
}
