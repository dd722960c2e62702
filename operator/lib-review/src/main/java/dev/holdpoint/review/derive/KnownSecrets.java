package dev.holdpoint.review.derive;

import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.review.redaction.SecretParts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The sources from which a role learns which values to redact before it publishes an engine's messages.
 *
 * @param states bytes of states: what they mark as sensitive
 * @param planJson the rendered plan, if there is one: its marks and its sensitive variables
 * @param literals other texts, as sensitive variables of the tree; empty when nobody knows them
 */
public record KnownSecrets(List<byte[]> states, Optional<byte[]> planJson, Optional<Set<String>> literals) {
    public KnownSecrets {
        states = List.copyOf(states);
        literals = literals.map(SecretParts::ofGiven).map(Frozen::set);
    }
}
