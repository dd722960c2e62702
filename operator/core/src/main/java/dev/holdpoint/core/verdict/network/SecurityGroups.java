package dev.holdpoint.core.verdict.network;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The security groups of a plan, by their places in the configuration. A list of groups with a new one in it is known only after
 * apply as a whole, so a group that was there, and whose rules nobody judges again, can stand in it unseen.
 */
public final class SecurityGroups {
    /** Place → ids of those of its groups that are there already; a replaced one hands its rules on, and counts. */
    private final Map<String, Set<String>> old = new HashMap<>();

    /** Places with a group that is there, and whose id nobody said. */
    private final Set<String> nameless = new HashSet<>();

    public SecurityGroups(CheckInput seen) {
        for (PlannedAction action : seen.plan().actions()) {
            if (action.managed() && action.type().endsWith("_security_group") && stays(action.effect())) {
                String place = Address.configured(action.address());
                Set<String> ids = old.computeIfAbsent(place, any -> new HashSet<>());
                if (action.effect() != Effect.CREATE) {
                    id(seen, action).ifPresentOrElse(ids::add, () -> nameless.add(place));
                }
            }
        }
    }

    private static boolean stays(Effect effect) {
        return effect.isReplace() || !effect.isLoss();
    }

    /** A plan keeps no values of what stays as it is. What moves has them, so the state is never asked by a new address. */
    private static Optional<String> id(CheckInput seen, PlannedAction action) {
        Optional<ResourceIdentity> resource =
                action.effect() == Effect.NOOP && seen.registered() instanceof StateFacts.At at
                        ? Optional.ofNullable(at.state().resources().get(action.address()))
                        : ResourceIdentity.of(action.type(), action.before());
        return resource.map(ResourceIdentity::id).filter(id -> !id.isEmpty());
    }

    /**
     * Whether a name means only groups that this plan makes, or that a thing is in already.
     *
     * @param joined ids of the groups that the thing is in
     */
    public boolean isNewOr(DeclaredResource.Named name, Set<String> joined) {
        return name.attribute().equals("id")
                && old.containsKey(name.resource())
                && !nameless.contains(name.resource())
                && joined.containsAll(old.get(name.resource()));
    }
}
