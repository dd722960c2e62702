package dev.holdpoint.ports.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The stored versions and candidates of one stack, newest first. */
public final class StateHistory {

    /** The place of a version in the stack's history. */
    public enum Kind {
        CURRENT,
        /** The last version that an apply stored. */
        FINAL,
        /** The same apply stored a later version. */
        INTERMEDIATE,
        /** Stored, but never made current, because the apply lost its lock or its connection. */
        UNUSED,
        /** An earlier release stored it without saying which apply wrote it. */
        UNKNOWN;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Comparator<StoredVersion> BY_WRITER = Comparator.comparing(
                    (StoredVersion version) -> version.fence().orElse(0L))
            .thenComparing(StoredVersion::stored);

    private final List<StoredVersion> versions;
    private final Optional<StoredVersion> current;
    private final List<StoredCandidate> candidates;
    /** Two versions have one serial only if the earlier one never became current. */
    private final Map<Long, StoredVersion> bySerial = new HashMap<>();

    private final Map<Long, Long> lastSerialByFence = new HashMap<>();

    /** @param current one of the versions, with its facts; empty when the stack has no state */
    public StateHistory(
            List<StoredVersion> versions, Optional<StoredVersion> current, List<StoredCandidate> candidates) {
        this.versions = versions.stream()
                .sorted(Comparator.comparing(StoredVersion::stored)
                        .thenComparing(version -> version.serial().orElse(-1L))
                        .reversed())
                .toList();
        this.current = current;
        this.candidates = candidates.stream()
                .sorted(Comparator.comparing(StoredCandidate::stored).reversed())
                .toList();
        long newest = current.flatMap(StoredVersion::serial).orElse(-1L);
        for (StoredVersion version : this.versions) {
            version.serial()
                    .filter(serial -> serial < newest)
                    .ifPresent(serial -> bySerial.merge(
                            serial, version, (one, other) -> BY_WRITER.compare(one, other) >= 0 ? one : other));
        }
        current.ifPresent(version -> bySerial.put(newest, version));
        bySerial.forEach((serial, version) ->
                version.fence().ifPresent(fence -> lastSerialByFence.merge(fence, serial, Math::max)));
    }

    public List<StoredVersion> versions() {
        return versions;
    }

    public Optional<StoredVersion> current() {
        return current;
    }

    public List<StoredCandidate> candidates() {
        return candidates;
    }

    /** The version that was current under this serial. */
    public Optional<StoredVersion> withSerial(long serial) {
        return Optional.ofNullable(bySerial.get(serial));
    }

    public Kind kind(StoredVersion version) {
        if (current.equals(Optional.of(version))) {
            return Kind.CURRENT;
        }
        if (version.serial().isEmpty()) {
            return Kind.UNKNOWN;
        }
        long serial = version.serial().get();
        if (!version.equals(bySerial.get(serial))) {
            return Kind.UNUSED;
        }
        return version.fence()
                .map(fence -> lastSerialByFence.get(fence) == serial ? Kind.FINAL : Kind.INTERMEDIATE)
                .orElse(Kind.UNKNOWN);
    }

    /** The same history, after {@code identify} has had a look at each version without facts. */
    public StateHistory identified(UnaryOperator<StoredVersion> identify) {
        return new StateHistory(
                versions.stream()
                        .map(version -> version.facts().isPresent() ? version : identify.apply(version))
                        .toList(),
                current,
                candidates);
    }
}
