package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names and loads the stored state of a restore. Admission policy D7 reserves these Secret names, so a former version or a candidate cannot be
 * an upload or another stack's state.
 */
public final class RestoreSources {

    static final String ONE_SOURCE = "spec.source.state.restore needs exactly one of serial, candidate and object";

    private final KubernetesClient client;
    private final ByteSecrets secrets;

    public RestoreSources(KubernetesClient client) {
        this.client = client;
        this.secrets = new ByteSecrets(client, Namespaces.STATE, StoredSecret.Kind.STATE.type());
    }

    /** The reference that a change names. Its digest is of the stored bytes, so the requester needs no key. */
    public StateSource reference(RestoreSource restore, List<String> names) {
        StateSource source = new StateSource();
        source.restore = restore;
        source.secrets = List.copyOf(names);
        source.digest = Sha256.of(secrets.read(names)).hex();
        return source;
    }

    /**
     * The state with its original serial.
     *
     * @throws Stalled unless the Secrets are this stack's and contain the version or candidate that the change names
     */
    byte[] load(String stack, StateSource source, Cipher cipher) {
        RestoreSource restore = source.restore;
        if ((restore.serial == null) == (restore.candidate == null)) {
            throw new Stalled(ONE_SOURCE);
        }
        String kind = (restore.candidate == null ? StoredSecret.Kind.STATE : StoredSecret.Kind.CANDIDATE).word();
        // The first version after a recovery has a prefix of its own.
        String prefix = restore.candidate == null ? "(?:state|recovered)-" : "candidate-";
        Pattern own = Pattern.compile(prefix + Pattern.quote(stack) + "-[a-z0-9]+-[0-9]+");
        if (!source.secrets.stream().allMatch(own.asMatchPredicate())) {
            throw new Stalled(
                    "spec.source.state.secrets names a Secret that is not a " + kind + " of the stack " + stack);
        }
        byte[] stored = secrets.read(source.secrets);
        Sha256 digest = Sha256.of(stored);
        if (!digest.hex().equals(source.digest)) {
            throw new Stalled("the Secrets do not have the digest in spec.source.state.digest");
        }
        if (restore.candidate != null && !restore.candidate.equals(digest.shortName(20))) {
            throw new Stalled("the Secrets are not all parts of the " + restore.label());
        }
        byte[] state = open(stored, cipher, restore);
        long serial = StateHead.read(state)
                .orElseThrow(() -> new Stalled(restore.label() + " is not a state file of format version 4"))
                .serial();
        if (restore.serial != null && restore.serial != serial) {
            throw new Stalled("the Secrets contain serial " + serial + ", not " + restore.label());
        }
        if (source.secrets.stream().anyMatch(name -> name.startsWith(RecoveredStack.SECRET_PREFIX))
                && !signedRecovery(stack).equals(Optional.of(Sha256.of(state).hex()))) {
            throw new Stalled("the Secrets do not contain the state that the stack's signed recovery names");
        }
        return state;
    }

    /** The installer can store any bytes under a recovery's names, so only the digest that the attestor noted counts. */
    private Optional<String> signedRecovery(String stack) {
        return Optional.ofNullable(KubeFailure.of(
                        "read the state of " + stack,
                        () -> client.resources(StackState.class)
                                .inNamespace(Namespaces.STATE)
                                .withName(stack)
                                .get()))
                .map(StackState::getStatus)
                .map(status -> status.recovery)
                .map(recovery -> recovery.digest);
    }

    private static byte[] open(byte[] stored, Cipher cipher, RestoreSource restore) {
        byte[] state;
        try {
            state = StoredState.open(stored, cipher, StateStore.MAX_STATE + 1);
        } catch (IOException e) {
            throw new Stalled(restore.label() + " is damaged or incomplete", e);
        }
        if (state.length > StateStore.MAX_STATE) {
            throw new Stalled(restore.label() + " is larger than " + (StateStore.MAX_STATE >> 20)
                    + " MiB; read it with `holdpoint state open`, split it, and import the parts into new stacks");
        }
        return state;
    }
}
