package dev.holdpoint.ports;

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
                throw new Stalled("a " + what + " is encrypted, and this role has no key for it; docs/keys.md says"
                        + " where it belongs");
            }
            return stored;
        }
    };

    /** What closed bytes begin with; neither a compressed state nor a plan file does. */
    String MARK = "HPS1";

    /**
     * The same bytes, closed again at once, are the same closed bytes: whoever stores them twice stores them once.
     *
     * @param what it is, as state or plan: it opens as nothing else
     */
    byte[] encrypt(byte[] plain, String what);

    /**
     * Bytes that were never closed come back as they are: an installation may get its key later.
     *
     * @throws Stalled if they were closed with a key that is not there, or changed since
     */
    byte[] decrypt(byte[] stored, String what);

    /** Whether {@link #encrypt} encrypts; without a key it returns its input. */
    default boolean encrypts() {
        return true;
    }

    /** Whether these are closed bytes. */
    static boolean isEncrypted(byte[] stored) {
        return stored.length > MARK.length()
                && new String(stored, 0, MARK.length(), StandardCharsets.ISO_8859_1).equals(MARK);
    }
}
