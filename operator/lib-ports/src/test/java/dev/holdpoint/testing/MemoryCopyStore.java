package dev.holdpoint.testing;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.copies.CopyStore;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A bucket in memory. {@code CopyStoreContractTest} keeps it in line with a real one. */
public final class MemoryCopyStore implements CopyStore {
    private final List<Stored> versions = new ArrayList<>();
    private final Map<String, String> latest = new HashMap<>();
    private Predicate<String> refusedPuts = key -> false;
    private boolean down;
    private boolean objectLock = true;
    private int puts;
    private int requests;

    private static final class Stored {
        private final String key;
        private final String version;
        private final byte[] bytes;
        private final Instant lockedUntil;

        Stored(String key, String version, byte[] bytes, Instant lockedUntil) {
            this.key = key;
            this.version = version;
            this.bytes = bytes;
            this.lockedUntil = lockedUntil;
        }
    }

    public synchronized void setDown(boolean down) {
        this.down = down;
    }

    public synchronized void withoutObjectLock() {
        objectLock = false;
    }

    /** Writes of these keys fail as in an outage. */
    public synchronized void failPuts(Predicate<String> keys) {
        refusedPuts = keys;
    }

    /** An ordinary delete: it hides the key's versions and keeps them. */
    public synchronized void addDeleteMarker(String key) {
        latest.remove(key);
    }

    /** Removes all versions of these keys, as a bypass of the lock or a lost disk does. */
    public synchronized void destroy(Predicate<String> keys) {
        versions.removeIf(it -> keys.test(it.key));
    }

    /** Flips one bit in all versions of the key. */
    public synchronized void damage(String key) {
        versions.stream().filter(it -> it.key.equals(key)).forEach(it -> it.bytes[it.bytes.length / 2] ^= 1);
    }

    public synchronized int requests() {
        return requests;
    }

    private void request() {
        requests++;
        if (down) {
            throw new Unavailable(location() + " does not answer");
        }
    }

    @Override
    public String location() {
        return "s3://memory/";
    }

    @Override
    public synchronized void check() {
        request();
        if (!objectLock) {
            throw new Stalled(location() + " has no object lock");
        }
    }

    @Override
    public synchronized String put(String key, byte[] bytes, Instant lockedUntil) {
        check();
        if (refusedPuts.test(key)) {
            throw new Unavailable(location() + " does not answer");
        }
        String version = "v" + ++puts;
        versions.add(new Stored(key, version, bytes.clone(), lockedUntil));
        latest.put(key, version);
        return version;
    }

    @Override
    public synchronized List<Listed> list(String keyPrefix) {
        request();
        return versions.stream()
                .filter(it -> it.key.startsWith(keyPrefix))
                .map(it -> new Listed(it.key, it.version, it.version.equals(latest.get(it.key))))
                .toList();
    }

    @Override
    public Optional<Described> describe(String key, String version) {
        return find(key, version).map(it -> new Described(it.bytes.length, Optional.of(it.lockedUntil)));
    }

    @Override
    public Optional<InputStream> open(String key, String version) {
        return find(key, version).map(it -> new ByteArrayInputStream(it.bytes));
    }

    private synchronized Optional<Stored> find(String key, String version) {
        request();
        return versions.stream()
                .filter(it -> it.key.equals(key) && it.version.equals(version))
                .findFirst();
    }
}
