package dev.holdpoint.cli.state;

import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Reads a stack's current state or its outputs, and finds the key for them. */
final class StateReader {
    private static final int MAX_KEY_FILE = 1 << 20;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final StateClient cluster;
    private final String stack;
    private final Optional<String> keys;

    /** @param keyFile null when the user gave none */
    StateReader(StateClient cluster, String stack, Path keyFile) {
        this.cluster = cluster;
        this.stack = stack;
        this.keys = Optional.ofNullable(keyFile).map(StateReader::pem);
    }

    /** The current state, byte for byte as it was stored. */
    byte[] state() {
        StateVersion version = current();
        return state(version)
                .orElseThrow(() -> UserError.refused(
                        "the state of " + stack + " is encrypted to another key than the one in --key; pass the"
                                + " installation's `states` file, with all former keys"));
    }

    /**
     * A JSON object that has the state's field {@code outputs}.
     *
     * @param patience how long to wait for the operator to publish the outputs of a new state
     */
    byte[] outputs(Duration patience) {
        StateVersion version = current();
        return new Poller(POLL, patience)
                .follow(published(version).or(() -> state(version)), none -> published(current()), Optional::isPresent)
                .orElseThrow(
                        () -> UserError.refused(
                                "the outputs of " + stack + " are not published for this key. Add its public key "
                                        + PrivateKeys.publicKeys(keys.orElseThrow())
                                                .getFirst()
                                        + " to spec.outputReaders of the stack, and sign the stack. If it is there, see the operator's log."));
    }

    private Optional<byte[]> published(StateVersion version) {
        return keys.flatMap(pem -> PrivateKeys.publicKeys(pem).stream()
                .flatMap(key -> cluster.outputs(stack, version, key, HybridCipher.of(pem, "")).stream())
                .findFirst());
    }

    /** Empty when the state is encrypted to another key than those in {@code --key}. */
    private Optional<byte[]> state(StateVersion version) {
        byte[] start = cluster.firstPart(version);
        if (!Cipher.isEncrypted(start)) {
            return Optional.of(cluster.state(version, Cipher.NONE));
        }
        if (keys.isPresent() && !PrivateKeys.hasKeyFor(keys.get(), start)) {
            return Optional.empty();
        }
        String pem = keys.or(cluster::privateStatesKeys)
                .orElseThrow(() -> UserError.refused("the state of " + stack
                        + " is encrypted, and you cannot read the key from the cluster; pass it with"
                        + " --key FILE (docs/operate/state.md)"));
        return Optional.of(cluster.state(version, HybridCipher.of(pem, "")));
    }

    private StateVersion current() {
        StackState state = ClusterOptions.stack(cluster, stack);
        if (state.getStatus() == null || state.getStatus().current == null) {
            throw UserError.badInput("the stack " + stack + " has no state yet");
        }
        return state.getStatus().current;
    }

    static String pem(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            // PEM is ASCII, so dropping the zero bytes also decodes UTF-16.
            String pem = new String(in.readNBytes(MAX_KEY_FILE), StandardCharsets.ISO_8859_1).replace("\0", "");
            PrivateKeys.publicKeys(pem);
            return pem;
        } catch (IOException e) {
            throw UserError.badInput("cannot read the key file " + file);
        } catch (Stalled | IllegalArgumentException e) {
            throw UserError.badInput(file
                    + " is not an X25519 private key in PEM format, as `openssl genpkey -algorithm X25519` writes it");
        }
    }
}
