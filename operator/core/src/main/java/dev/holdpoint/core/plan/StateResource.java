package dev.holdpoint.core.plan;

import dev.holdpoint.core.text.Frozen;
import java.util.Map;
import java.util.Optional;

/**
 * One managed thing as a state holds it.
 *
 * @param provider the provider's configuration that manages it, as {@code provider["registry/ns/name"].alias}
 * @param schema version of the form in which its attributes are stored
 * @param resource what it is; empty where its id is not known
 * @param attributes name → what it holds in {@link Canonical} form; what is empty is left out
 */
public record StateResource(
        String provider, long schema, Optional<ResourceIdentity> resource, Map<String, LeafDigests> attributes) {
    public StateResource {
        attributes = Frozen.map(attributes);
    }
}
