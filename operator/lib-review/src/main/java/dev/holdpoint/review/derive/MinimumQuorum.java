package dev.holdpoint.review.derive;

import dev.holdpoint.api.MassDestroySpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import java.util.ArrayList;
import java.util.List;

/** Treats a stack's {@code spec.floor} as one more policy. Of several policies, the strictest applies. */
public final class MinimumQuorum {
    private MinimumQuorum() {}

    /** The policies that count on a stack. */
    public static List<PolicySpec> under(List<PolicySpec> policies, StackSpec stack) {
        if (stack.floor == null) {
            return policies;
        }
        PolicySpec floor = new PolicySpec();
        floor.tiers = stack.floor.tiers;
        if (policies.isEmpty()) {
            floor.massDestroy = stack.floor.massDestroy;
            return List.of(floor);
        }
        floor.edition = PolicySpec.LATEST_EDITION;
        // No policy can loosen a limit that the floor states.
        floor.maintenance = stack.floor.massDestroy == null;
        // A policy that does not speak of it has the usual limit; a floor beside one that does not has none of its own.
        floor.massDestroy = new MassDestroySpec();
        floor.massDestroy.count = Integer.MAX_VALUE;
        floor.massDestroy.percent = 100;
        if (stack.floor.massDestroy != null) {
            MassDestroySpec own = stack.floor.massDestroy;
            floor.massDestroy.count = own.count == null ? floor.massDestroy.count : own.count;
            if (own.percent != null || own.minCount != null) {
                floor.massDestroy.percent = own.percent;
                floor.massDestroy.minCount = own.minCount;
            }
        }
        List<PolicySpec> all = new ArrayList<>(policies);
        all.add(floor);
        return all;
    }
}
