package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.ports.state.StoredVersion;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores state versions in immutable, content-addressed Secrets: compressed (10,000 resources shrink from 20 MB of JSON
 * to 0.6 MB), and encrypted if the installation has a key.
 */
public final class StateBytes {
    public static final String STACK_LABEL = "holdpoint.dev/stack";

    /** The same on all parts of one candidate, which no object lists. */
    static final String CANDIDATE_LABEL = "holdpoint.dev/candidate";

    private final ByteSecrets secrets;
    private final ByteSecrets candidates;
    private final Cipher cipher;

    public StateBytes(KubernetesClient client, Cipher cipher) {
        this.cipher = cipher;
        this.secrets = new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/state");
        this.candidates = new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/candidate");
    }

    /** Keeps what never became current, under a type of its own, as it comes: compressed. */
    public List<String> keepCandidate(String stack, byte[] gzip) {
        byte[] closed = cipher.encrypt(gzip, StoredState.WHAT);
        return candidates.store(
                "candidate-" + stack,
                closed,
                Map.of(STACK_LABEL, stack, CANDIDATE_LABEL, Sha256.of(closed).shortName(20)),
                Optional.of(Map.of()));
    }

    /** @throws Stalled if they are more than custody takes */
    public List<String> store(String stack, byte[] state) {
        return store(stack, state, Optional.empty());
    }

    /**
     * Stores a version together with the metadata that {@link KubeStateVersions} lists.
     *
     * @param change that holds the lock; null if the lock names none
     */
    List<String> store(String stack, byte[] state, StateVersion version, String change) {
        return store(
                stack,
                state,
                Optional.of(VersionAnnotations.of(StoredVersion.Facts.of(version, Optional.ofNullable(change)))));
    }

    private List<String> store(String stack, byte[] state, Optional<Map<String, String>> description) {
        if (state.length > StateStore.MAX_STATE) {
            throw new Stalled("the state of " + stack + " has " + state.length + " bytes and may have "
                    + StateStore.MAX_STATE
                    + "; split the stack");
        }
        return secrets.store("state-" + stack, StoredState.of(state, cipher), Map.of(STACK_LABEL, stack), description);
    }

    /** @throws Stalled if they are missing or are other ones than the version names */
    byte[] load(StateVersion version) {
        Sha256 expected = Sha256.parse(version.digest);
        byte[] bytes;
        try {
            bytes = StoredState.open(secrets.read(version.secrets), cipher, StateStore.MAX_STATE + 1);
        } catch (IOException e) {
            throw secrets.otherBytes(version.secrets, expected);
        }
        if (!Sha256.of(bytes).equals(expected)) {
            throw secrets.otherBytes(version.secrets, expected);
        }
        return bytes;
    }
}
