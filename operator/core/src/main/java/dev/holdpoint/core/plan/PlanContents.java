package dev.holdpoint.core.plan;

import dev.holdpoint.core.scan.ConfigurationSnapshot;
import dev.holdpoint.core.text.Frozen;
import java.util.Map;

/**
 * What stands in a plan file besides what its rendering shows. Apply uses this, and not the tree and the state beside it.
 *
 * @param outline what it does; of this alone the rendering is to be a picture
 * @param madeOn lineage and serial of the state that it starts from
 * @param held that state's managed things, by address; deposed ones with their key behind a blank
 * @param providers the configuration of a provider that looked for each thing of the registered state, by its new address; also
 *     for things that it did not find
 * @param configuration that it was planned from
 * @param targeted whether it was made with targets or excludes
 * @param destroys whether it was made to destroy all that there is
 * @param foreign whether another one than Holdpoint's run made it, in whatever way: to be judged, never to be applied
 */
public record PlanContents(
        PlanOutline outline,
        PriorState madeOn,
        Map<String, StateResource> held,
        Map<String, String> providers,
        ConfigurationSnapshot configuration,
        boolean targeted,
        boolean destroys,
        boolean foreign) {
    public PlanContents {
        held = Frozen.map(held);
        providers = Frozen.map(providers);
    }
}
