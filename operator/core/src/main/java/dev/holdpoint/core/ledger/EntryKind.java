package dev.holdpoint.core.ledger;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What an entry records. */
public enum EntryKind {
    /** A version of settings came into force. */
    SETTINGS,
    /** A vote, before it counts. */
    VOTE,
    /** A forge review that the attestor saw, before it counts. */
    REVIEW,
    /** A rejection was withdrawn, or lifted for one revision. */
    LIFTED,
    /** A round was refused. */
    REFUSED,
    /** A plan was approved and its order numbered. */
    APPROVED,
    /** The pod that may claim an order. */
    INTENT,
    /** A change was applied. */
    APPLIED,
    /** A change failed. */
    FAILED,
    /** A change ended without an apply. */
    ENDED,
    /** A person stopped an apply. */
    STOP,
    /** A person killed the engine of an apply that was stopped. */
    KILL,
    /** A person paused applies. */
    PAUSE,
    /** A person resumed applies. */
    RESUME,
    /** The attestor began to keep a stack's backend, lost it, or gave it up. */
    BACKEND,
    /** The signers continued after entries were lost. */
    TAKEOVER,
    /** The earlier entries that later decisions need. */
    CHECKPOINT;

    /** The word in the entry. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<EntryKind> of(String word) {
        return Arrays.stream(values()).filter(k -> k.word().equals(word)).findFirst();
    }
}
