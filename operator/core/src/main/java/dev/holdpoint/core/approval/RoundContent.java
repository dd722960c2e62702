package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;

/**
 * The digests by which release 0.5.0 decided whether a rejection applied to another round. Only its entries have them.
 *
 * @param edits digest of the requested edits and options
 * @param effects digest of the plan as the review showed it
 * @param required the approvals that the round needed
 */
public record RoundContent(Sha256 edits, Sha256 effects, int required) {
    public boolean repeats(RoundContent other) {
        return edits.equals(other.edits) || effects.equals(other.effects);
    }
}
