package dev.holdpoint.app.credentials;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.kms.AwsKms;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.state.Cipher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a role's mounted Git credential and keys. If the installation keeps keys in a KMS, each secret file's name ends
 * in {@value #AWS} and the KMS decrypts it. A plain file is then refused, because anyone who reads Secrets could read
 * it.
 */
public final class RoleFiles {
    /** The role's Git Secret; see {@link RoleCredentials}. */
    public static final Path GIT = Path.of("/etc/holdpoint/git");

    /** An OpenSSH private key, unencrypted. */
    public static final Path KEY = Path.of("/etc/holdpoint/signing/key");

    /** Keys that close states and plans, see {@link HybridCipher#of}. */
    public static final Path STATES = Path.of("/etc/holdpoint/signing/states");

    private static final String AWS = ".aws-kms";

    private final SecretDecryption decryption;
    private final String ending;

    private RoleFiles(SecretDecryption decryption) {
        this.decryption = decryption;
        this.ending = decryption.ending();
    }

    /** @param keys where keys are, see {@link Installation#KEYS} */
    public static RoleFiles of(String keys) {
        if (!Installation.keysAreOutside(keys)) {
            return new RoleFiles(SecretDecryption.none());
        }
        AwsKms kms = new AwsKms(Installation.keyService(keys));
        return new RoleFiles(new SecretDecryption(AWS, kms::open));
    }

    public SecretDecryption decryption() {
        return decryption;
    }

    public SshSigner signer(Path file) {
        return key(secret(file), file + ending);
    }

    static SshPrivateKey key(String text, String place) {
        return switch (SshPrivateKey.parse(text)) {
            case Parsed.Ok<SshPrivateKey>(var key) -> key;
            case Parsed.Bad<SshPrivateKey>(var reason) ->
                throw new Stalled("the private key in " + place + " cannot be used: " + reason);
        };
    }

    /**
     * What closes and opens states and plans.
     *
     * @param publicKey half of the key that closes; with keys in a KMS there has to be one
     */
    public Cipher cipher(Path file, String publicKey) {
        if (publicKey.isEmpty() && !ending.isEmpty()) {
            throw new Stalled(
                    "keys are outside the cluster, and " + Installation.STATES_KEY
                            + " is empty: anyone who can read Secrets could read the states. Install with statesKey (docs/security/keys.md)");
        }
        boolean absent = !Files.exists(file) && !Files.exists(stored(file));
        return publicKey.isEmpty() && absent ? Cipher.NONE : HybridCipher.of(secret(file), publicKey);
    }

    private Path stored(Path file) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    private String secret(Path file) {
        Path stored = stored(file);
        if (!stored.equals(file) && Files.exists(file)) {
            throw decryption.notEncrypted(file.toString(), file.getFileName().toString());
        }
        return text(decryption.open(read(stored), stored.toString()));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new Stalled(
                    "cannot read " + file + " (" + e.getClass().getSimpleName()
                            + "); check the Secret that the Deployment mounts there",
                    e);
        }
    }
}
