package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * States that people uploaded for an import or a take-in. They are stored as candidates, so they never become current by themselves and
 * retention deletes them.
 */
public final class StateUploads {
    /** An encryption context of its own: the ciphertext of another stack's state cannot be passed off as an upload. */
    private static final String CONTEXT = "import";

    private final ByteSecrets secrets;
    private final RestoreSources restores;
    private final Cipher cipher;

    public StateUploads(KubernetesClient client, Cipher cipher) {
        this.secrets = new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/candidate");
        this.restores = new RestoreSources(client);
        this.cipher = cipher;
    }

    /** Stores the state and returns the reference that a change names. */
    public StateSource store(String stack, byte[] state) {
        StateSource source = new StateSource();
        source.digest = Sha256.of(state).hex();
        source.secrets = secrets.store(
                prefix(stack), StoredState.of(state, cipher, CONTEXT), Map.of(StateBytes.STACK_LABEL, stack));
        return source;
    }

    /** See {@link StateStore#uploaded}. */
    byte[] load(String stack, StateSource source) {
        if (source.restore != null && !source.restore.takesIn()) {
            return restores.load(stack, source, cipher);
        }
        Pattern own = Pattern.compile(Pattern.quote(prefix(stack)) + "-[a-z0-9]+-[0-9]+");
        if (!source.secrets.stream().allMatch(own.asMatchPredicate())) {
            throw new Stalled("spec.source.state.secrets names a Secret that is not an upload for the stack " + stack);
        }
        byte[] state;
        try {
            state = StoredState.open(secrets.read(source.secrets), cipher, CONTEXT, StateStore.MAX_STATE + 1);
        } catch (IOException e) {
            throw new Stalled("the upload is damaged or incomplete", e);
        }
        if (state.length > StateStore.MAX_STATE) {
            throw new Stalled("the uploaded state is larger than " + (StateStore.MAX_STATE >> 20) + " MiB");
        }
        if (!Sha256.of(state).hex().equals(source.digest)) {
            throw new Stalled("the upload does not have the digest in spec.source.state.digest");
        }
        if (source.restore != null) {
            requireTakeIn(source.restore, state);
        }
        return state;
    }

    private static void requireTakeIn(RestoreSource restore, byte[] state) {
        if (restore.serial != null || restore.candidate != null) {
            throw new Stalled(RestoreSources.ONE_SOURCE);
        }
        if (!restore.discards()
                && !StateHead.read(state).map(StateHead::serial).equals(Optional.ofNullable(restore.outsideSerial))) {
            throw new Stalled("the upload is no state with the serial in spec.source.state.restore.outsideSerial");
        }
    }

    private static String prefix(String stack) {
        return "import-" + stack;
    }
}
