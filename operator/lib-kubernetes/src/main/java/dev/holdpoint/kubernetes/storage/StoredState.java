package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.ports.state.Cipher;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The stored form of a state: compressed (10,000 resources shrink from 20 MB of JSON to 0.6 MB), and encrypted if there
 * is a key.
 */
public final class StoredState {
    static final String WHAT = "state";

    private StoredState() {}

    static byte[] of(byte[] state, Cipher cipher) {
        return of(state, cipher, WHAT);
    }

    static byte[] of(byte[] state, Cipher cipher, String context) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(state);
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail so", e);
        }
        return cipher.encrypt(compressed.toByteArray(), context);
    }

    /**
     * The state as the engine wrote it, or the beginning of a longer one.
     *
     * @param limit of its bytes
     * @throws IOException if it is no state
     * @throws dev.holdpoint.ports.Stalled if it was closed with another key
     */
    public static byte[] open(byte[] stored, Cipher cipher, int limit) throws IOException {
        return open(stored, cipher, WHAT, limit);
    }

    static byte[] open(byte[] stored, Cipher cipher, String context, int limit) throws IOException {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(cipher.decrypt(stored, context)))) {
            return in.readNBytes(limit);
        }
    }
}
