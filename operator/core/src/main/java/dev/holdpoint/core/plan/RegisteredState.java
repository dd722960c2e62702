package dev.holdpoint.core.plan;

import dev.holdpoint.core.text.Frozen;
import java.util.Map;
import java.util.Set;

/**
 * The parsed contents of a stack's stored state.
 *
 * @param lineage the state's own name for its history
 * @param serial rises with every version
 * @param managed addresses of its managed resources
 * @param resources their identities, where the id is known
 * @param held the same resources and deposed objects, with digests of their values; see {@link PlanContents#held}
 * @param secrets strings that it marks as sensitive; never shown
 */
public record RegisteredState(
        String lineage,
        long serial,
        Set<String> managed,
        Map<String, ResourceIdentity> resources,
        Map<String, StateResource> held,
        Set<String> secrets) {
    public RegisteredState {
        managed = Frozen.set(managed);
        resources = Frozen.map(resources);
        held = Frozen.map(held);
        secrets = Frozen.set(secrets);
    }
}
