package dev.holdpoint.core.plan;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.scan.ConfigurationSnapshot;
import dev.holdpoint.core.text.Frozen;
import java.util.Map;

/**
 * The contents of a plan file that its JSON rendering does not show. The apply uses these, not the tree and the state
 * beside the file.
 *
 * @param outline the plan's effects, which the rendering must match
 * @param madeOn lineage and serial of the state that it starts from
 * @param held the prior state's managed resources, by address; a deposed object's key follows after a space
 * @param providers the provider configuration that refreshed each resource of the stored state, by its new address,
 *     including resources that it did not find
 * @param configuration that it was planned from
 * @param scope its targets, and whether it only refreshes; no plan file records a skipped refresh
 * @param destroys whether it was made to destroy all that there is
 * @param foreign whether something other than a Holdpoint run made it; such a plan can be judged but never applied
 */
public record PlanContents(
        PlanOutline outline,
        PriorState madeOn,
        Map<String, StateResource> held,
        Map<String, String> providers,
        ConfigurationSnapshot configuration,

        PlanScope scope,
        boolean destroys,
        boolean foreign) {
    public PlanContents {
        held = Frozen.map(held);
        providers = Frozen.map(providers);
    }

    /** Whether it was made with targets or excludes. */
    public boolean targeted() {
        return !scope.targets().isEmpty();
    }
}
