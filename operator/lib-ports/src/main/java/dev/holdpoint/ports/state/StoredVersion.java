package dev.holdpoint.ports.state;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One version of a stack's state in storage.
 *
 * @param secrets the Secrets that store it, in order; two large unencrypted versions can share a Secret
 * @param stored when the API server created its last Secret
 * @param facts empty for a version that an earlier release stored, until it has been decrypted
 */
public record StoredVersion(List<String> secrets, Instant stored, Optional<Facts> facts) {

    public StoredVersion {
        secrets = List.copyOf(secrets);
    }

    /**
     * The description of a version. The apply run writes it, so a decision about the contents must read the bytes.
     *
     * @param size of the uncompressed state in bytes
     * @param fence the fencing token of the apply that wrote it; unknown for a version from an earlier release
     * @param change as namespace/name
     */
    public record Facts(
            String lineage, long serial, String digest, long size, Optional<Long> fence, Optional<String> change) {

        public static Facts of(StateVersion version, Optional<String> change) {
            return new Facts(
                    version.lineage,
                    version.serial,
                    version.digest,
                    version.size == null ? 0 : version.size,
                    Optional.ofNullable(version.fence),
                    change);
        }

        /** Empty when the bytes are not a state. */
        public static Optional<Facts> read(byte[] state) {
            return StateHead.read(state)
                    .map(head -> new Facts(
                            head.lineage(),
                            head.serial(),
                            Sha256.of(state).hex(),
                            state.length,
                            Optional.empty(),
                            Optional.empty()));
        }
    }

    public StoredVersion with(Optional<Facts> known) {
        return new StoredVersion(secrets, stored, known);
    }

    public Optional<Long> serial() {
        return facts.map(Facts::serial);
    }

    public Optional<Long> fence() {
        return facts.flatMap(Facts::fence);
    }
}
