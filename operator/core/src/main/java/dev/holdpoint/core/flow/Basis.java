package dev.holdpoint.core.flow;

import java.util.Optional;

/**
 * Whether the inputs of the current round's plan are still current.
 *
 * @param stale why the round is over, if inputs, settings or state changed; otherwise empty
 */
public record Basis(Optional<String> stale) {
    /** All as planned. */
    public static final Basis STANDS = new Basis(Optional.empty());

    /** Something that the plan depends on changed. */
    public static Basis changed(String why) {
        return new Basis(Optional.of(why));
    }
}
