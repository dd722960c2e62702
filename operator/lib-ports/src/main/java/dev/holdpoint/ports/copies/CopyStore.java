package dev.holdpoint.ports.copies;

import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A versioned bucket with object lock. Keys are relative to the configured prefix. Every method throws
 * {@code Unavailable} for an outage, and {@code Stalled} when an administrator must act.
 */
public interface CopyStore {
    /** The bucket and prefix as a URL that ends in a slash, for messages. */
    String location();

    /** Returns only if the store answers and the bucket has object lock. */
    void check();

    /** Stores a new version that cannot be deleted before {@code lockedUntil}, and returns its ID. */
    String put(String key, byte[] bytes, Instant lockedUntil);

    /** All versions of all keys with this prefix, in no order, including those behind a delete marker. */
    List<Listed> list(String keyPrefix);

    /** Empty if the version does not exist. */
    Optional<Described> describe(String key, String version);

    /** Empty if the version does not exist. The caller closes the stream. */
    Optional<InputStream> open(String key, String version);

    /** @param latest false if a delete marker or a later version hides this one */
    record Listed(String key, String version, boolean latest) {}

    /** @param lockedUntil empty if the version has no lock */
    record Described(long size, Optional<Instant> lockedUntil) {}
}
