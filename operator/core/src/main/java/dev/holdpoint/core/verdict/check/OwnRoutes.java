package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The provider reports the route of an {@code aws_route} as drift of its route table, one refresh after the apply. */
final class OwnRoutes {
    private static final String ROUTE = "route";

    /** The table's id, the destination and the gateway of each {@code aws_route} that has not drifted itself. */
    private final Set<List<String>> routes;

    OwnRoutes(Plan plan) {
        Set<String> drifted = plan.drift().stream().map(PlannedAction::address).collect(Collectors.toSet());
        routes = plan.actions().stream()
                .filter(action -> action.type().equals(PlannedAction.ROUTE)
                        && action.effect() == Effect.NOOP
                        && action.managed()
                        && !drifted.contains(action.address()))
                .map(action -> key(text(action.after(), "route_table_id"), action.after(), "destination_"))
                .filter(key -> !key.getFirst().isEmpty() && !key.getLast().isEmpty())
                .collect(Collectors.toSet());
    }

    /** The drift of a route table, without the gateway routes that this stack added. Other drift is returned as it is. */
    PlannedAction without(PlannedAction drift) {
        if (!Set.of("aws_route_table", "aws_default_route_table").contains(drift.type())
                || !(drift.after() instanceof Value.Fields(var table))
                || !(table.get(ROUTE) instanceof Value.Many(var now))) {
            return drift;
        }
        Set<Value> old =
                drift.before().at(ROUTE).getFirst() instanceof Value.Many(var items) ? new HashSet<>(items) : Set.of();
        Map<String, Value> rest = new HashMap<>(table);
        rest.put(
                ROUTE,
                new Value.Many(now.stream()
                        .filter(route ->
                                old.contains(route) || !routes.contains(key(text(drift.after(), "id"), route, "")))
                        .toList()));
        return drift.of(drift.before(), Value.Fields.of(rest));
    }

    private static List<String> key(String table, Value route, String prefix) {
        return List.of(
                table,
                text(route, prefix + "cidr_block"),
                text(route, prefix + "ipv6_cidr_block"),
                text(route, "destination_prefix_list_id"),
                text(route, "gateway_id"));
    }

    private static String text(Value object, String name) {
        return object.at(name).getFirst().plain().orElse("");
    }
}
