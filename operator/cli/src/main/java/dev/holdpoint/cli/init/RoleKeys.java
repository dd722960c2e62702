package dev.holdpoint.cli.init;

import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The signing keys of the operator and the attestor, and the key that encrypts states and plans. All are private keys as text. */
public final class RoleKeys {
    private final String operator = signingKey("operator");
    private final String attestor = signingKey("attestor");
    private final String states;

    RoleKeys() {
        this(newStatesKey());
    }

    /** New signing keys for an installation that has this state key. */
    RoleKeys(String states) {
        this.states = states;
    }

    public static String signingKey(String role) {
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            Path file = folder.path().resolve(role);
            List<String> words =
                    List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", role, "-f", file.toString());
            if (new ProgramCall(words).runAttached() != 0) {
                throw new Stalled("ssh-keygen could not create a key; nothing was written");
            }
            return Files.readString(file);
        } catch (IOException e) {
            throw new Stalled(
                    "ssh-keygen cannot be started; install OpenSSH, or put it on the PATH: " + e.getMessage(), e);
        }
    }

    /** As {@code openssl genpkey -algorithm X25519} writes it. */
    public static String newStatesKey() {
        try {
            byte[] key = KeyPairGenerator.getInstance("X25519")
                    .generateKeyPair()
                    .getPrivate()
                    .getEncoded();
            return "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                    + "\n-----END PRIVATE KEY-----\n";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java platform lacks X25519", e);
        }
    }

    String operatorPublic() {
        return publicLine(operator) + " operator";
    }

    String attestorPublic() {
        return publicLine(attestor) + " attestor";
    }

    String statesPublic() {
        return PrivateKeys.publicKeys(states).getFirst();
    }

    private static String publicLine(String key) {
        return SshPrivateKey.parse(key)
                .orThrow(reason -> new Stalled("the key that ssh-keygen created cannot be used: " + reason))
                .key()
                .line();
    }

    /** The contents of the private folder. */
    Map<Path, String> files(PrivateFolder folder, String url, GitUsers users) {
        Map<String, String> operatorGit = new TreeMap<>(users.operator().entries(""));
        if (!users.reader().isApp()) {
            operatorGit.putAll(users.reader().entries("reader-"));
        }
        Map<String, String> attestorGit = new TreeMap<>(users.attestor().entries(""));
        operatorGit.put("url", url);
        attestorGit.put("url", url);
        return Map.of(
                folder.statesKey(),
                states,
                folder.secrets(),
                String.join(
                        "---\n",
                        secret("operator-signing", Map.of("key", operator, "states", states)),
                        secret("attestor-signing", Map.of("key", attestor, "states", states)),
                        secret("operator-git", operatorGit),
                        secret("attestor-git", attestorGit)));
    }

    private static String secret(String name, Map<String, String> entries) {
        StringBuilder text = new StringBuilder("apiVersion: v1\nkind: Secret\nmetadata: {name: " + name
                + ", namespace: holdpoint-system}\ntype: Opaque\ndata:\n");
        new TreeMap<>(entries)
                .forEach((key, value) -> text.append("  ")
                        .append(key)
                        .append(": \"")
                        .append(Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)))
                        .append("\"\n"));
        return text.toString();
    }
}
