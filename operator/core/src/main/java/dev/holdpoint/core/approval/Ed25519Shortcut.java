package dev.holdpoint.core.approval;

import java.security.PublicKey;
import java.util.Arrays;

/**
 * A faster way to accept Ed25519 signatures, which a process can install. The JDK takes milliseconds for each, and a role verifies
 * thousands at its start. The JDK still judges every signature that the shortcut does not accept.
 */
public final class Ed25519Shortcut {

    private static final int KEY_BYTES = 32;

    /** Must accept only signatures that the JDK accepts. Keys and signatures are encoded as in RFC 8032. */
    @FunctionalInterface
    public interface Check {
        boolean accepts(byte[] key, byte[] message, byte[] signature);
    }

    private static volatile Check installed = (key, message, signature) -> false;

    private Ed25519Shortcut() {}

    public static void install(Check check) {
        installed = check;
    }

    static boolean accepts(PublicKey key, byte[] message, byte[] signature) {
        byte[] x509 = key.getEncoded();
        return installed.accepts(Arrays.copyOfRange(x509, x509.length - KEY_BYTES, x509.length), message, signature);
    }
}
