package dev.holdpoint.encryption;

import dev.holdpoint.ports.state.Cipher;
import java.nio.ByteBuffer;
import java.util.List;

/** Questions about the X25519 private keys in a PEM text. Each method throws {@code Stalled} if the text has none. */
public final class PrivateKeys {
    private PrivateKeys() {}

    /** Their public keys in base64. */
    public static List<String> publicKeys(String pem) {
        return DecryptionKey.parse(pem).stream().map(DecryptionKey::publicHalf).toList();
    }

    /** Whether encrypted bytes name one of these keys. Tink's prefix is a version byte and the key's id. */
    public static boolean hasKeyFor(String pem, byte[] encrypted) {
        int at = Cipher.MARK.length() + 1;
        return encrypted.length >= at + Integer.BYTES
                && DecryptionKey.parse(pem).stream()
                        .anyMatch(key -> DecryptionKey.id(key.publicBytes())
                                == ByteBuffer.wrap(encrypted).getInt(at));
    }
}
