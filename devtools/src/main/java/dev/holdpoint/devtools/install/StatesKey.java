package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;

/** The key that closes states and plans, as {@code openssl genpkey -algorithm X25519} writes it. */
public final class StatesKey {
    /** Bytes of a public key, behind what names its kind. */
    private static final int RAW = 32;

    private StatesKey() {}

    /** The file among the people's keys, made when it is not there yet. */
    public static Path in(Path people) {
        Path file = people.resolve("states");
        if (!Files.exists(file)) {
            try {
                KeyPair pair = KeyPairGenerator.getInstance("X25519").generateKeyPair();
                byte[] known = pair.getPublic().getEncoded();
                TextFile.write(
                        people.resolve("states.pub"),
                        base64(Arrays.copyOfRange(known, known.length - RAW, known.length)));
                TextFile.write(
                        file,
                        "-----BEGIN PRIVATE KEY-----\n"
                                + base64(pair.getPrivate().getEncoded()) + "\n-----END PRIVATE KEY-----\n");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("this Java platform lacks X25519", e);
            }
        }
        return file;
    }

    /** As {@code openssl pkey -in states -pubout -outform DER | tail -c 32 | base64} prints it. */
    public static String publicHalf(Path people) {
        return TextFile.readIfThere(in(people).resolveSibling("states.pub")).orElseThrow();
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
