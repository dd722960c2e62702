package dev.holdpoint.cli.state;

import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHistory;
import dev.holdpoint.ports.state.StoredCandidate;
import dev.holdpoint.ports.state.StoredVersion;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds and decrypts the stored versions and candidates of one stack, with the user's own credentials. */
final class VersionReader {
    private final KubernetesClient client;
    private final String stack;
    private final List<String> unreadable = new ArrayList<>();
    private Optional<String> keys;
    private boolean askedCluster;
    private StateHistory history;
    private boolean identified;

    /** @param keyFile null when the user gave none */
    VersionReader(KubernetesClient client, String stack, Path keyFile) {
        this.client = client;
        this.stack = stack;
        this.keys = Optional.ofNullable(keyFile).map(StateReader::pem);
        StackState state = ClusterOptions.stack(new StateClient(client), stack);
        this.history = new KubeStateVersions(client, Cipher.NONE).list(state);
    }

    /** All versions. Those that an earlier release stored are decrypted, if possible, to learn their serials. */
    StateHistory history() {
        if (!identified) {
            identified = true;
            history = history.identified(this::identify);
        }
        return history;
    }

    /** The reasons why some versions of {@link #history} have no serial. */
    List<String> unreadable() {
        return unreadable.stream().distinct().toList();
    }

    private StoredVersion identify(StoredVersion version) {
        try {
            return version.with(StoredVersion.Facts.read(read(version)));
        } catch (UserError | Stalled e) {
            unreadable.add(e.getMessage());
            return version;
        }
    }

    StoredVersion current() {
        return history.current().orElseThrow(() -> UserError.badInput("the stack " + stack + " has no state yet"));
    }

    StoredVersion version(long serial) {
        return history.withSerial(serial)
                .or(() -> history().withSerial(serial))
                .orElseThrow(
                        () -> UserError.badInput("the stack " + stack + " has no stored version with serial " + serial
                                + "; `holdpoint state list " + stack + "` lists them"
                                + (unreadable.isEmpty()
                                        ? ""
                                        : ". Some older versions could not be checked: " + unreadable.getFirst())));
    }

    StoredCandidate candidate(String id) {
        return history.candidates().stream()
                .filter(candidate -> candidate.id().equals(id))
                .findFirst()
                .orElseThrow(() -> UserError.badInput("the stack " + stack + " has no candidate '" + id
                        + "'; `holdpoint state list " + stack + "` lists them"));
    }

    byte[] read(StoredVersion version) {
        return storage(version.secrets()).read(version);
    }

    byte[] read(StoredCandidate candidate) {
        return storage(candidate.secrets()).read(candidate);
    }

    private KubeStateVersions storage(List<String> secrets) {
        KubeStateVersions plain = new KubeStateVersions(client, Cipher.NONE);
        byte[] start = plain.firstPart(secrets);
        if (!Cipher.isEncrypted(start)) {
            return plain;
        }
        if (keys.isEmpty() && !askedCluster) {
            askedCluster = true;
            keys = new StateClient(client).privateStatesKeys();
        }
        String pem = keys.orElseThrow(() -> UserError.refused(
                "the state of " + stack + " is encrypted, and you cannot read the key from the cluster; pass it with"
                        + " --key FILE (docs/operate/state.md)"));
        if (!PrivateKeys.hasKeyFor(pem, start)) {
            throw UserError.refused(
                    "a state of " + stack + " is encrypted to another key; pass the installation's `states` file,"
                            + " with all former keys, as --key FILE");
        }
        return new KubeStateVersions(client, HybridCipher.of(pem, ""));
    }
}
