package dev.holdpoint.reconcile;

import java.time.Duration;
import java.util.Optional;

/**
 * All that cached facts can decide about a change. No variant carries a step or an observation, so a stale cache can only delay a change
 * or word its progress late.
 */
public sealed interface Look {
    Look AFRESH = new Afresh();

    /** A step may be due: read the API server, and decide again. */
    record Afresh() implements Look {}

    /** Nothing is due before this delay, or before a wake. */
    record Waits(Duration delay, Optional<StatusWriter.Rewording> rewording) implements Look {}

    static Look waits(Duration delay) {
        return new Waits(delay, Optional.empty());
    }
}
