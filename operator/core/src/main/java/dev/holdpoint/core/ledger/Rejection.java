package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.VoteContext;

/**
 * A rejection that its author has not ended, and that is not overruled.
 *
 * @param poll the round that was rejected
 * @param signed false for a forge review
 * @param blocks false if the current round has other edits and other effects, so that it is only shown
 */
public record Rejection(String person, VoteContext poll, boolean signed, boolean blocks) {}
