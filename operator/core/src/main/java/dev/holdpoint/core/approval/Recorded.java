package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The votes on one round that the ledger already has.
 *
 * @param votes digests of recorded tags; an approval counts only when it is among them
 * @param rejected people whose reject stands, though its tag may be gone
 * @param withdrawn people whose withdrawal stands, though its tag may be gone
 * @param replaced those of the votes that a later decision of the same person has ended
 */
public record Recorded(Set<Sha256> votes, Set<String> rejected, Set<String> withdrawn, Set<Sha256> replaced) {
    /** Copies its sets. */
    public Recorded {
        votes = Set.copyOf(votes);
        rejected = Set.copyOf(rejected);
        withdrawn = Set.copyOf(withdrawn);
        replaced = Set.copyOf(replaced);
    }

    public Recorded(Set<Sha256> votes, Set<String> rejected, Set<String> withdrawn) {
        this(votes, rejected, withdrawn, Set.of());
    }

    /** With the people whose rejection of another round applies to this one. */
    public Recorded alsoRejectedBy(Collection<String> people) {
        Set<String> all = new HashSet<>(rejected);
        all.addAll(people);
        return new Recorded(votes, all, withdrawn, replaced);
    }

    /** Of a round of which nothing was recorded. */
    public static Recorded nothing() {
        return new Recorded(Set.of(), Set.of(), Set.of());
    }
}
