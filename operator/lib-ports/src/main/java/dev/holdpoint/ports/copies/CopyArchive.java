package dev.holdpoint.ports.copies;

import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.state.Cipher;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes and reads the copies in one bucket. A copy is two locked objects: the encrypted state, and then its signed
 * manifest, so an interrupted write leaves no copy. Objects are read by version ID, because a locked object can still be
 * hidden by a delete marker or a later version.
 */
public final class CopyArchive {
    private final CopyStore store;
    private final Predicate<SshPublicKey> trusted;

    /** @param trusted the attestor keys whose manifests count; all other objects are ignored */
    public CopyArchive(CopyStore store, Predicate<SshPublicKey> trusted) {
        this.store = store;
        this.trusted = trusted;
    }

    public CopyStore store() {
        return store;
    }

    /** The manifests of a stack, highest serial first, of any lineage. Each is fetched when the stream reaches it. */
    public Stream<CopyManifest> copies(String stack) {
        return manifests(stack + "/");
    }

    /** The copy of this lineage with the highest serial. */
    public Optional<CopyManifest> newest(String stack, String lineage) {
        return copies(stack).filter(it -> it.state().lineage().equals(lineage)).findFirst();
    }

    /** The manifests of one version, newest first. */
    public Stream<CopyManifest> copiesOf(StateIdentity state) {
        return manifests(state.keyPrefix()).filter(it -> it.state().equals(state));
    }

    /** Whether the version has a signed manifest whose encrypted state still exists. Its lock may have expired. */
    public boolean isCopied(StateIdentity state) {
        return copiesOf(state).anyMatch(it -> describe(it).isPresent());
    }

    /** The end of the copy's lock, as the store reports it. Empty if the encrypted state is missing or has no lock. */
    public Optional<Instant> lockedUntil(CopyManifest copy) {
        return describe(copy).flatMap(CopyStore.Described::lockedUntil);
    }

    /** Whether someone deleted or overwrote one of the copy's objects. The locked versions may still be readable. */
    public boolean isHidden(CopyManifest copy) {
        List<CopyStore.Listed> visible = store.list(copy.state().keyPrefix()).stream()
                .filter(CopyStore.Listed::latest)
                .toList();
        return !visible.contains(new CopyStore.Listed(copy.objectKey(), copy.objectVersion(), true))
                || visible.stream()
                        .filter(it -> it.key().equals(copy.key()))
                        .noneMatch(it -> manifest(it).isPresent());
    }

    private Optional<CopyStore.Described> describe(CopyManifest copy) {
        return store.describe(copy.objectKey(), copy.objectVersion()).filter(it -> it.size() == copy.objectSize());
    }

    private Stream<CopyManifest> manifests(String keyPrefix) {
        return store.list(keyPrefix).stream()
                .filter(it -> it.key().endsWith(CopyManifest.ENDING))
                .sorted(Comparator.comparing(CopyStore.Listed::key)
                        .thenComparing(CopyStore.Listed::latest)
                        .reversed())
                .flatMap(it -> manifest(it).stream());
    }

    /** A manifest counts only under its own key, so an old one cannot be replayed as a higher serial. */
    private Optional<CopyManifest> manifest(CopyStore.Listed listed) {
        Optional<InputStream> found = store.open(listed.key(), listed.version());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = found.get()) {
            return CopyManifest.verify(in.readNBytes(CopyManifest.MAX_BYTES), trusted)
                    .filter(it -> it.key().equals(listed.key()));
        } catch (IOException e) {
            throw interrupted(listed.key(), e);
        }
    }

    /**
     * Downloads and decrypts a copy, and checks its digest, lineage and serial.
     *
     * @throws Stalled if the copy is intact and the cipher lacks its key
     */
    public PackedState fetch(CopyManifest copy, Cipher cipher) throws DamagedCopy {
        try {
            byte[] stored = download(copy);
            try {
                return PackedState.verify(stored, cipher, copy.state());
            } catch (Stalled e) {
                throw new Stalled(
                        "the copy " + store.location() + copy.objectKey()
                                + " is intact, but none of the state keys decrypts it; add the key that was in use on "
                                + copy.written() + " (docs/security/keys.md)",
                        e);
            }
        } catch (DamagedCopy e) {
            throw new DamagedCopy("the copy " + store.location() + copy.objectKey() + " " + e.getMessage());
        }
    }

    private byte[] download(CopyManifest copy) throws DamagedCopy {
        try (InputStream in =
                store.open(copy.objectKey(), copy.objectVersion()).orElseThrow(() -> new DamagedCopy("is missing"))) {
            byte[] stored = new byte[copy.objectSize()];
            int read = in.readNBytes(stored, 0, stored.length);
            if (read < stored.length && describe(copy).isPresent()) {
                throw new IOException("the response ended early");
            }
            if (in.read() >= 0 || !Sha256.of(stored).equals(copy.objectDigest())) {
                throw new DamagedCopy("is damaged: its bytes are not those that its manifest names");
            }
            return stored;
        } catch (IOException e) {
            throw interrupted(copy.objectKey(), e);
        }
    }

    private Unavailable interrupted(String key, IOException cause) {
        return new Unavailable("the download of " + store.location() + key + " failed: " + cause.getMessage(), cause);
    }

    /** The attestor's keys: one encrypts and decrypts states, the other signs manifests. */
    public record Keys(Cipher cipher, SshSigner signer) {
        /** @throws Stalled if the installation has no state key */
        public void requireEncryption() {
            if (!cipher.encrypts()) {
                throw new Stalled("state copies are always encrypted, and this installation has no state key;"
                        + " install with statesKey (docs/security/keys.md)");
            }
        }
    }

    /**
     * Verifies a state and writes a copy of it.
     *
     * @param stored see {@link StoredStates#stored}
     * @throws Stalled if the bytes are not this state, there is no state key, or the store did not lock the copy
     */
    public CopyManifest write(StateIdentity state, byte[] stored, Keys keys, Instant now, Duration retention) {
        keys.requireEncryption();
        long size;
        try {
            size = PackedState.verify(stored, keys.cipher(), state).size();
        } catch (DamagedCopy e) {
            throw new Stalled(
                    "serial " + state.serial() + " of " + state.stack() + " was not copied: the state in the cluster "
                            + e.getMessage() + "; restore its Secrets from a backup",
                    e);
        }
        byte[] encrypted = Cipher.isEncrypted(stored) ? stored : keys.cipher().encrypt(stored, PackedState.CONTEXT);
        Instant written = now.truncatedTo(ChronoUnit.SECONDS);
        Instant until = written.plus(retention);
        String version = store.put(CopyManifest.objectKey(state, written), encrypted, until);
        CopyManifest copy =
                new CopyManifest(state, size, written, until, version, Sha256.of(encrypted), encrypted.length);
        if (lockedUntil(copy).filter(end -> !end.isBefore(until)).isEmpty()) {
            throw new Stalled(
                    store.location() + " does not report a lock on " + copy.objectKey()
                            + "; use a store with object lock, and allow s3:GetObjectRetention (docs/operate/disaster-recovery.md)");
        }
        store.put(copy.key(), copy.signedBy(keys.signer()), until);
        return copy;
    }
}
