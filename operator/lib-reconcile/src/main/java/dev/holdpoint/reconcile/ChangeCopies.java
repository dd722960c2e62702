package dev.holdpoint.reconcile;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.InfrastructureChange;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Comparator;
import java.util.Optional;

/**
 * The whole changes that a role last read, wrote or got from a watch. The informer stores only outlines, whose versions say whether a copy is still current.
 * Copies must not be modified. Thread-safe.
 */
final class ChangeCopies {
    private static final long MOST_BYTES = 8 << 20;

    private final KubernetesSerialization json;
    private final Cache<String, Copy> byUid =
            Caches.ofBytes(MOST_BYTES, (String uid, Copy it) -> it.size()).build();

    private record Copy(InfrastructureChange change, int size) {}

    ChangeCopies(KubernetesSerialization json) {
        this.json = json;
    }

    void keep(InfrastructureChange change) {
        if (of(change).isEmpty()) {
            String text = json.asJson(change);
            byUid.asMap()
                    .merge(
                            change.getMetadata().getUid(),
                            new Copy(json.unmarshal(text, InfrastructureChange.class), text.length()),
                            (kept, read) -> isOlder(kept.change(), read.change()) ? read : kept);
        }
    }

    /** Empty if the outline is newer than the copy. */
    Optional<InfrastructureChange> of(InfrastructureChange outline) {
        return Optional.ofNullable(byUid.getIfPresent(outline.getMetadata().getUid()))
                .map(Copy::change)
                .filter(copy -> !isOlder(copy, outline));
    }

    /** The resource versions of one kind are rising decimal numbers. */
    private static boolean isOlder(InfrastructureChange one, InfrastructureChange other) {
        return Comparator.comparingInt(String::length)
                        .thenComparing(Comparator.naturalOrder())
                        .compare(
                                one.getMetadata().getResourceVersion(),
                                other.getMetadata().getResourceVersion())
                < 0;
    }
}
