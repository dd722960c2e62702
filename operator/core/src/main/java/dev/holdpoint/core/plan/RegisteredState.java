package dev.holdpoint.core.plan;

import dev.holdpoint.core.text.Frozen;
import java.util.Map;
import java.util.Set;

/**
 * What is known of the state under custody.
 *
 * @param lineage the state's own name for its history
 * @param serial rises with every version
 * @param managed addresses of the managed things it holds
 * @param resources what stands at these addresses, where its id is known
 * @param held the same things and deposed ones, with a digest of what they are; see {@link PlanContents#held}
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
