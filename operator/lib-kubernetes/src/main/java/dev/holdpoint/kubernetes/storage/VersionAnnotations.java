package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.ports.state.StoredVersion.Facts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The annotations that describe a state version, so that it can be listed without its key. They are on the version's
 * last Secret: that one is written last, and contains the checksum of the whole state, so no other version shares it.
 */
final class VersionAnnotations {
    private static final String LINEAGE = "holdpoint.dev/lineage";
    private static final String SERIAL = "holdpoint.dev/serial";
    private static final String DIGEST = "holdpoint.dev/digest";
    private static final String SIZE = "holdpoint.dev/state-bytes";
    private static final String FENCE = "holdpoint.dev/fence";
    private static final String CHANGE = "holdpoint.dev/written-by";

    private VersionAnnotations() {}

    static Map<String, String> of(Facts facts) {
        Map<String, String> annotations = new HashMap<>();
        annotations.put(LINEAGE, facts.lineage());
        annotations.put(SERIAL, Long.toString(facts.serial()));
        annotations.put(DIGEST, facts.digest());
        annotations.put(SIZE, Long.toString(facts.size()));
        facts.fence().ifPresent(fence -> annotations.put(FENCE, fence.toString()));
        facts.change().ifPresent(change -> annotations.put(CHANGE, change));
        return annotations;
    }

    /** Empty when the annotations are missing or malformed. */
    static Optional<Facts> read(Map<String, String> annotations) {
        Optional<Long> serial = number(annotations, SERIAL);
        Optional<Long> size = number(annotations, SIZE);
        String digest = annotations.getOrDefault(DIGEST, "");
        if (serial.isEmpty()
                || size.isEmpty()
                || !digest.matches("[0-9a-f]{64}")
                || !annotations.containsKey(LINEAGE)) {
            return Optional.empty();
        }
        return Optional.of(new Facts(
                annotations.get(LINEAGE),
                serial.get(),
                digest,
                size.get(),
                number(annotations, FENCE),
                Optional.ofNullable(annotations.get(CHANGE))));
    }

    private static Optional<Long> number(Map<String, String> annotations, String key) {
        return Optional.ofNullable(annotations.get(key))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong);
    }
}
