package dev.holdpoint.ports.copies;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A decrypted state whose digest, lineage and serial were checked. It stays compressed and is read as a stream. */
public final class PackedState {
    /** The same as in the cluster's Secrets, so that {@code holdpoint state open} reads a copy too. */
    static final String CONTEXT = "state";

    private static final int BUFFER = 64 * 1024;

    private final byte[] gzip;
    private final long size;
    private final StateHead head;

    private PackedState(byte[] gzip, long size, StateHead head) {
        this.gzip = gzip;
        this.size = size;
        this.head = head;
    }

    /** @throws dev.holdpoint.ports.Stalled if no key decrypts the bytes */
    static PackedState verify(byte[] stored, Cipher cipher, StateIdentity expected) throws DamagedCopy {
        byte[] gzip = cipher.decrypt(stored, CONTEXT);
        try {
            long size = checkDigest(gzip, expected.digest());
            try (InputStream in = unpack(gzip)) {
                StateHead head =
                        StateHead.readFrom(in).orElseThrow(() -> new DamagedCopy("is not a state of format 4"));
                if (!head.lineage().equals(expected.lineage())) {
                    throw new DamagedCopy("has another lineage than expected");
                }
                if (head.serial() != expected.serial()) {
                    throw new DamagedCopy("has serial " + head.serial() + " instead of " + expected.serial());
                }
                return new PackedState(gzip, size, head);
            }
        } catch (IOException e) {
            throw new DamagedCopy("cannot be decompressed");
        }
    }

    /** Packs a state as the engine wrote it. */
    public static PackedState of(byte[] state, StateIdentity expected) throws DamagedCopy {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return verify(gzip.toByteArray(), Cipher.NONE, expected);
    }

    private static long checkDigest(byte[] gzip, Sha256 expected) throws IOException, DamagedCopy {
        MessageDigest digest = sha256();
        long size = 0;
        try (InputStream in = new DigestInputStream(unpack(gzip), digest)) {
            byte[] buffer = new byte[BUFFER];
            for (int read = in.read(buffer); read >= 0 && size <= StateStore.MAX_STATE; read = in.read(buffer)) {
                size += read;
            }
        }
        if (!Sha256.ofRaw(digest.digest()).equals(expected)) {
            throw new DamagedCopy("does not have the digest " + expected);
        }
        return size;
    }

    private static InputStream unpack(byte[] gzip) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(gzip), BUFFER);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform must have SHA-256", e);
        }
    }

    /** Bytes of the state as the engine wrote it. */
    public long size() {
        return size;
    }

    public StateHead head() {
        return head;
    }

    /** The stored form of this state, encrypted with the given key. */
    public byte[] encrypt(Cipher cipher, String context) {
        return cipher.encrypt(gzip, context);
    }

    /** The state as the engine wrote it. The caller closes the stream. */
    public InputStream open() {
        try {
            return unpack(gzip);
        } catch (IOException e) {
            throw new UncheckedIOException("these bytes were unpacked before", e);
        }
    }

    public void writeTo(OutputStream out) throws IOException {
        try (InputStream in = open()) {
            in.transferTo(out);
        }
    }
}
