package dev.holdpoint.ports.backend;

import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state object and the locks of one {@link S3Backend}. Each write is conditional, and returns false if the backend no
 * longer has what the caller saw. A method throws {@code Unavailable} during an outage, when a write may have happened all
 * the same, and {@code Stalled} if an administrator must act.
 */
public interface BackendStore extends AutoCloseable {
    /**
     * The state object without its body.
     *
     * @param revision the ETag; equal revisions have equal bodies
     * @param metadata engines write none
     */
    record Head(String revision, Map<String, String> metadata) {}

    /** The state object, byte for byte. {@code state pull} prints other bytes. */
    final class Content {
        private final Head head;
        private final byte[] bytes;

        public Content(Head head, byte[] bytes) {
            this.head = head;
            this.bytes = bytes;
        }

        public Head head() {
            return head;
        }

        public byte[] bytes() {
            return bytes;
        }

        public Sha256 digest() {
            return Sha256.of(bytes);
        }
    }

    /** Empty if the object does not exist. */
    Optional<Head> head();

    /** Empty if the object does not exist. */
    Optional<Content> read();

    /** The IDs of the object's versions, newest first. */
    List<String> versions();

    /** Empty if that version does not exist. */
    Optional<Head> head(String version);

    /** Empty if that version does not exist. */
    Optional<Content> read(String version);

    /** The locks that are held, of the kinds that the backend configures. */
    List<BackendLock> locks();

    /** The hex MD5 that the lock table has for the object; empty without a table or an item. */
    Optional<String> checksum();

    /** @param replaced the object's revision; empty if there must be no object */
    boolean write(byte[] state, Map<String, String> metadata, Optional<String> replaced);

    /** @param replaced the lock's revision; empty if there must be no lock of this kind */
    boolean lock(LockKind kind, String json, Optional<String> replaced);

    boolean unlock(BackendLock lock);

    /** Adds the checksum unless the table has one. */
    boolean addChecksum(String md5);

    boolean removeChecksum(String md5);

    @Override
    void close();
}
