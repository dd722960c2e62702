package dev.holdpoint.core.ledger;

import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;

/**
 * A ledger attachment for human readers, which no rule reads. The writer of an entry has its text. For recorded entries
 * only the digest is kept in memory, because an agent can cause thousands of reviews, and the repository stores them.
 *
 * @param text empty when it was left in the repository
 */
public record Enclosed(Sha256 digest, Optional<byte[]> text) {
    /** @throws IllegalArgumentException if the digest is another text's */
    public Enclosed {
        FactReader.demand(text.map(Sha256::of).orElse(digest).equals(digest), "the digest is another text's");
    }

    /** One that is to be written. */
    public static Enclosed of(byte[] text) {
        return new Enclosed(Sha256.of(text), Optional.of(text));
    }

    /** The digest alone. */
    Enclosed named() {
        return new Enclosed(digest, Optional.empty());
    }
}
