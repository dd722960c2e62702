package dev.holdpoint.ports.state;

import java.time.Instant;
import java.util.List;

/**
 * A state that an apply could not make current. Its Secrets have the type {@code holdpoint.dev/candidate}, and are
 * compressed and encrypted like a version's.
 *
 * @param id the value of the label {@code holdpoint.dev/candidate}
 * @param secrets in order
 */
public record StoredCandidate(String id, List<String> secrets, Instant stored) {

    public StoredCandidate {
        secrets = List.copyOf(secrets);
    }
}
