package dev.holdpoint.core.flow;

import java.util.Optional;

/**
 * Whether a person has stopped the apply of this round.
 *
 * @param recorded the ledger's newest stop or kill
 * @param reported whether the status, which the apply pod watches, has that entry
 * @param requested whether a tag or a comment asks for a further one; may read the forge
 */
public record StopView(Optional<Stop> recorded, boolean reported, LazyFact<Boolean> requested) {
    /** @param words who did what, such as {@code ada stopped the apply} */
    public record Stop(String words, boolean kill) {}
}
