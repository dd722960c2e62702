package dev.holdpoint.core.plan;

import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;

/**
 * Everything that the apply of a plan file would do, for comparison with another plan file.
 *
 * @param digest of every action with its values before and after. Sensitive values are among them, so the digest would
 *     confirm a guessed secret and must never be stored or shown
 * @param defers whether the apply reads a data source, opens an ephemeral resource, or leaves changes for a later plan
 * @param invokes whether the apply invokes a provider's action
 */
public record PlanEffects(Sha256 digest, boolean defers, boolean invokes) {
    /** Why an approval of the earlier plan does not cover this one; empty if it does. */
    public Optional<String> differenceFrom(PlanEffects earlier) {
        if (invokes || earlier.invokes) {
            return Optional.of("the plan runs a program");
        }
        if (defers || earlier.defers) {
            return Optional.of("the plan defers a read to the apply");
        }
        return digest.equals(earlier.digest)
                ? Optional.empty()
                : Optional.of("the planned changes differ, possibly in a value that the review masks");
    }

    @Override
    public String toString() {
        return "PlanEffects";
    }
}
