package dev.holdpoint.app.main;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.kms.AwsKms;
import dev.holdpoint.ports.Cipher;
import dev.holdpoint.ports.GitLogin;
import dev.holdpoint.ports.Installation;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a role finds mounted: its Git credential and its keys. Where the installation keeps keys in a KMS, each secret file has
 * its name and {@value #AWS}, and is opened there; a plain one is refused, since whoever reads Secrets could read it.
 */
final class RoleFiles {
    /**
     * Folder with {@code url}, {@code username} and {@code password}, or {@code ssh-privatekey} in its place where the URL is an
     * ssh one; the operator's also has the same with {@code reader-} before it.
     */
    static final Path GIT = Path.of("/etc/holdpoint/git");

    /** An OpenSSH private key, unencrypted. */
    static final Path KEY = Path.of("/etc/holdpoint/signing/key");

    /** Keys that close states and plans, see {@link HybridCipher#of}. */
    static final Path STATES = Path.of("/etc/holdpoint/signing/states");

    private static final String AWS = ".aws-kms";
    private static final String READER = "reader-";

    private final String ending;
    private final Opener opener;

    private RoleFiles(String ending, Opener opener) {
        this.ending = ending;
        this.opener = opener;
    }

    /** Makes plain what lies in a file. */
    @FunctionalInterface
    private interface Opener {
        byte[] open(byte[] stored, String what);
    }

    /** As they lie there. */
    static RoleFiles plain() {
        return new RoleFiles("", (stored, what) -> stored);
    }

    /** @param keys where keys are, see {@link Installation#KEYS} */
    static RoleFiles of(String keys) {
        if (!Installation.keysAreOutside(keys)) {
            return plain();
        }
        AwsKms kms = new AwsKms(Installation.keyService(keys));
        return new RoleFiles(AWS, kms::open);
    }

    /** What this role itself is to its repository. */
    GitLogin login(Path folder) {
        return login(folder, "");
    }

    /**
     * What apply runs read the repository with. Code of a change runs in their pods, so the operator's own, which pushes, never
     * stands in for one that is not there.
     */
    GitLogin reader(Path folder) {
        String secret = READER + secretName(url(folder));
        if (!Files.exists(folder.resolve(READER + "username"))) {
            throw new Stalled(
                    "applies have nothing to read the repository with: put " + READER + "username and " + secret
                            + ending
                            + " into the Secret operator-git, of a user who can read this one repository and"
                            + " push nothing (docs/install.md, step 4)");
        }
        GitLogin reader = login(folder, READER);
        if (reader.secret().equals(login(folder).secret())) {
            throw new Stalled(secret + " in the Secret operator-git is the operator's own, which can push: give"
                    + " applies one that can only read (docs/install.md, step 4)");
        }
        return reader;
    }

    /** The role's token for the forge's API: the key {@code token} or, over https, the Git password. */
    String forgeToken(Path folder) {
        Path token = folder.resolve("token");
        if (Files.exists(token) || Files.exists(stored(token))) {
            return secret(token).strip();
        }
        if (isSsh(url(folder))) {
            throw new Stalled("an SSH key cannot call the forge's API: add the key token" + ending
                    + " to the Secrets operator-git and attestor-git (docs/pull-requests.md)");
        }
        return login(folder).secret();
    }

    private GitLogin login(Path folder, String whose) {
        String url = url(folder);
        Path file = folder.resolve(whose + secretName(url));
        String secret = secret(file).strip();
        if (isSsh(url)) {
            // The reader's is used when the first change is approved; that is late to learn that it has a passphrase.
            key(secret, file);
        }
        return new GitLogin(url, text(read(folder.resolve(whose + "username"))).strip(), secret);
    }

    private static String url(Path folder) {
        return text(read(folder.resolve("url"))).strip();
    }

    private static boolean isSsh(String url) {
        return url.startsWith("ssh://");
    }

    /** As Kubernetes calls it in Secrets for ssh. */
    private static String secretName(String url) {
        return isSsh(url) ? "ssh-privatekey" : "password";
    }

    SshSigner signer(Path file) {
        return key(secret(file), file);
    }

    private SshPrivateKey key(String text, Path file) {
        return switch (SshPrivateKey.parse(text)) {
            case Parsed.Ok<SshPrivateKey>(var key) -> key;
            case Parsed.Bad<SshPrivateKey>(var reason) ->
                throw new Stalled("the private key in " + file + ending + " cannot be used: " + reason);
        };
    }

    /**
     * What closes and opens states and plans.
     *
     * @param publicKey half of the key that closes; with keys in a KMS there has to be one
     */
    Cipher cipher(Path file, String publicKey) {
        if (publicKey.isEmpty() && !ending.isEmpty()) {
            throw new Stalled("keys are outside the cluster, and " + Installation.STATES_KEY
                    + " is empty: whoever reads Secrets would find states. Install with statesKey (docs/keys.md)");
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
            throw new Stalled(file + " lies in a Secret as it is, and this installation keeps its keys in a KMS: put "
                    + stored.getFileName() + " there, take " + file.getFileName()
                    + " out, and make a new key, since this one could be read (docs/keys.md)");
        }
        return text(opener.open(read(stored), stored.toString()));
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
