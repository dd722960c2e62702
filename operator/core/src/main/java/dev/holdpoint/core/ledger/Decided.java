package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;

/** The entry of one person's approval, rejection or withdrawal: a signed tag or a forge review. */
public interface Decided {
    VoteContext poll();

    String person();

    Decision decision();

    /** Identifies the tag or the review within its round. */
    Sha256 digest();

    /** The same entry with another description of its round. */
    Fact with(VoteContext round);
}
