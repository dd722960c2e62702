package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;

/**
 * The edits and the effects of a round, which decide whether a rejection of another round applies to it.
 *
 * @param edits digest of the requested edits and options; the same on every base commit
 * @param effects digest of the plan as the review shows it
 * @param required the approvals that the round needs; one more overrules a rejection
 */
public record RoundContent(Sha256 edits, Sha256 effects, int required) {
    public boolean repeats(RoundContent other) {
        return edits.equals(other.edits) || effects.equals(other.effects);
    }
}
