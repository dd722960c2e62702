package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Logs as Secrets, one for each part. Their names can be computed, so a reader needs only the verb {@code get}. */
public final class KubeRunLogs implements RunLogs {
    private static final String WHAT = "log";

    private final ByteSecrets secrets;
    private final Cipher cipher;

    public KubeRunLogs(KubernetesClient client, Cipher cipher) {
        this.secrets = new ByteSecrets(client, Namespaces.STATE, StoredSecret.Kind.LOG.type());
        this.cipher = cipher;
    }

    /** Whether a part belongs to an apply's log, and not to a plan's. */
    public static boolean isOfApply(StoredSecret part) {
        return part.name().matches(".*-" + RunKind.APPLY.word() + "[a-z0-9]+-[0-9]+");
    }

    /** Admission policy D7 requires this form of an apply run. */
    private static String name(LogId log, int part) {
        String identity = log.changeUid() + "/" + log.round() + "/" + log.attempt();
        return WHAT + "-" + log.stack() + "-" + log.kind().word()
                + Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).shortName(20) + "-" + part;
    }

    @Override
    public boolean isEnabled() {
        return cipher.encrypts();
    }

    @Override
    public boolean store(LogId log, int part, byte[] text) {
        if (!isEnabled()) {
            return false;
        }
        secrets.create(
                name(log, part),
                StoredState.of(text, cipher, WHAT),
                Map.of(StateBytes.STACK_LABEL, log.stack(), KubePlans.CHANGE_LABEL, log.changeUid()));
        return true;
    }

    @Override
    public boolean exists(LogId log) {
        return secrets.find(name(log, 0)).isPresent();
    }

    @Override
    public Optional<byte[]> read(LogId log, int part) {
        return secrets.find(name(log, part)).map(stored -> {
            try {
                return StoredState.open(stored, cipher, WHAT, MAX_PART_BYTES);
            } catch (IOException e) {
                throw new Stalled("the Secret " + Namespaces.STATE + "/" + name(log, part) + " contains no log", e);
            } catch (Stalled e) {
                throw new Stalled(
                        "the log is encrypted to another key; pass the installation's `states` file, with all former keys, as --key",
                        e);
            }
        });
    }
}
