package dev.holdpoint.core.plan;

import dev.holdpoint.core.text.Frozen;
import java.util.Map;
import java.util.Optional;

/**
 * One managed resource in a state.
 *
 * @param provider the provider's configuration that manages it, as {@code provider["registry/ns/name"].alias}
 * @param schema the schema version of its attributes
 * @param resource its identity; empty if its id is unknown
 * @param attributes name → value in {@link Canonical} form; empty values are omitted
 */
public record StateResource(
        String provider, long schema, Optional<ResourceIdentity> resource, Map<String, LeafDigests> attributes) {
    public StateResource {
        attributes = Frozen.map(attributes);
    }
}
