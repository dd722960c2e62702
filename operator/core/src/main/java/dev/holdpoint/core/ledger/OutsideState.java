package dev.holdpoint.core.ledger;

import dev.holdpoint.core.digest.Sha256;
import java.util.Map;
import java.util.Optional;

/**
 * The state outside Holdpoint that an approved import or take-in named. Holdpoint may overwrite that object.
 *
 * @param object SHA-256 of the backend's object; empty if a take-in named its absence. An import names its upload, so it must
 *     upload the object's own bytes: the output of {@code state pull} differs from them.
 * @param discarded whether the cluster's state was kept instead
 * @param pullRequest the one with the edits that were applied outside
 */
public record OutsideState(Optional<Sha256> object, boolean discarded, Optional<Long> pullRequest) {
    private static final String OBJECT = "Outside-Object";
    private static final String DISCARDED = "Outside-Discarded";
    private static final String PULL_REQUEST = "Outside-Pull-Request";
    private static final String ABSENT = "absent";

    public static OutsideState imported(Sha256 upload) {
        return new OutsideState(Optional.of(upload), false, Optional.empty());
    }

    static Optional<OutsideState> read(FactReader in) {
        return in.optional(OBJECT)
                .map(object -> new OutsideState(
                        object.equals(ABSENT) ? Optional.empty() : Optional.of(in.digest(OBJECT)),
                        in.optional(DISCARDED).isPresent(),
                        in.optional(PULL_REQUEST).map(any -> in.number(PULL_REQUEST))));
    }

    void addFields(Map<String, String> fields) {
        fields.put(OBJECT, object.map(Sha256::hex).orElse(ABSENT));
        if (discarded) {
            fields.put(DISCARDED, "yes");
        }
        pullRequest.ifPresent(it -> fields.put(PULL_REQUEST, it.toString()));
    }
}
