package dev.holdpoint.app.credentials;

import dev.holdpoint.ports.Stalled;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Decrypts the confidential values of a role's Secrets, where the installation keeps its keys in a KMS. */
public final class SecretDecryption {
    private final String ending;
    private final Kms kms;

    /** By place. Credentials are read before every request, and the KMS is asked only when one has changed. */
    private final Map<String, Decrypted> last = new ConcurrentHashMap<>();

    private record Decrypted(byte[] stored, byte[] plain) {}

    /** A key management service. */
    @FunctionalInterface
    public interface Kms {
        /** @param place of the value, for messages */
        byte[] decrypt(byte[] stored, String place);
    }

    /** @param ending what the key of an encrypted value has after its name */
    public SecretDecryption(String ending, Kms kms) {
        this.ending = ending;
        this.kms = kms;
    }

    /** For values that are stored as they are. */
    public static SecretDecryption none() {
        return new SecretDecryption("", (stored, place) -> stored);
    }

    public String ending() {
        return ending;
    }

    public byte[] open(byte[] stored, String place) {
        Decrypted known = last.get(place);
        if (known == null || !Arrays.equals(known.stored(), stored)) {
            known = new Decrypted(stored, kms.decrypt(stored, place));
            last.put(place, known);
        }
        return known.plain();
    }

    /** Anyone who reads Secrets could read a plain value, so it is refused. */
    public Stalled notEncrypted(String place, String key) {
        return new Stalled(place + " is not encrypted, and this installation keeps its keys in a KMS: put " + key
                + ending + " there, take " + key
                + " out, and make a new key, since this one could be read (docs/security/keys.md)");
    }
}
