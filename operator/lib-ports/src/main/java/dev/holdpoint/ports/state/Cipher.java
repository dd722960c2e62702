package dev.holdpoint.ports.state;

import dev.holdpoint.ports.Stalled;
import java.nio.charset.StandardCharsets;

/** Encrypts states and plans before they are stored, so that read access to the storage reveals nothing. */
public interface Cipher {
    /** For an installation without a key: what is stored is as safe as Secrets are there. */
    Cipher NONE = new Cipher() {
        @Override
        public boolean encrypts() {
            return false;
        }

        @Override
        public byte[] encrypt(byte[] plain, String what) {
            return plain;
        }

        @Override
        public byte[] decrypt(byte[] stored, String what) {
            if (isEncrypted(stored)) {
                throw new Stalled(
                        "a " + what + " is encrypted, and this role has no key for it; docs/security/keys.md says"
                                + " where it belongs");
            }
            return stored;
        }
    };

    /** The prefix of encrypted bytes. Neither a compressed state nor a plan file starts with it. */
    String MARK = "HPS1";

    /**
     * Encrypts the bytes. Encrypting the same bytes again at once gives the same ciphertext, so a retry stores no
     * second copy.
     *
     * @param what the kind of data, such as state or plan; it cannot be decrypted as any other kind
     */
    byte[] encrypt(byte[] plain, String what);

    /**
     * Decrypts the bytes. Unencrypted bytes are returned unchanged, because an installation may get its key later.
     *
     * @throws Stalled if their key is missing, or they were modified
     */
    byte[] decrypt(byte[] stored, String what);

    /** Whether {@link #encrypt} encrypts; without a key it returns its input. */
    default boolean encrypts() {
        return true;
    }

    /** Whether these bytes are encrypted. */
    static boolean isEncrypted(byte[] stored) {
        return stored.length > MARK.length()
                && new String(stored, 0, MARK.length(), StandardCharsets.ISO_8859_1).equals(MARK);
    }
}
