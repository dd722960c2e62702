package dev.holdpoint.core.verdict.network;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Strips from a resource's old value the ingress sources that were open to everyone and that the change removes, so
 * that closing them is not reported as a loss.
 */
public final class RemovedIngress {
    private static final Value YES = new Value.Flag(true);

    private RemovedIngress() {}

    /** @param now the thing afterwards */
    public static Value of(List<Traits.Ingress> ingresses, Value resource, Value now) {
        Value left = resource;
        for (Traits.Ingress ingress : ingresses) {
            if (ingress.in().isEmpty()) {
                left = without(ingress, left, resource);
            } else if (left instanceof Value.Fields(var entries)
                    && entries.get(ingress.in()) instanceof Value.Many(var blocks)) {
                Set<Value> still =
                        now.at(ingress.in()).getFirst() instanceof Value.Many(var items) ? Frozen.set(items) : Set.of();
                if (still.isEmpty()) {
                    // Nobody comes in any more: a site that was meant for everybody is closed.
                    continue;
                }
                Map<String, Value> others = new TreeMap<>(entries);
                others.put(
                        ingress.in(),
                        new Value.Many(blocks.stream()
                                .map(block -> still.contains(block) ? block : without(ingress, block, resource))
                                .filter(block -> !block.isEmpty())
                                .toList()));
                left = new Value.Fields(others);
            }
        }
        return left;
    }

    /** Nothing is left of a block that let nobody else in. */
    private static Value without(Traits.Ingress ingress, Value block, Value resource) {
        if (!(block instanceof Value.Fields(var entries)) || !IngressRules.lets(ingress, block, resource)) {
            return block;
        }
        Map<String, Value> rest = new TreeMap<>(entries);
        ingress.sources().forEach(name -> rest.computeIfPresent(name, (source, value) -> withoutWorld(value)));
        boolean others = rest.entrySet().stream()
                .filter(one -> !ingress.ports().contains(one.getKey()))
                .map(Map.Entry::getValue)
                .anyMatch(value -> value.equals(YES) || (value instanceof Value.Many && !value.isEmpty()));
        return rest.equals(entries) ? block : others ? new Value.Fields(rest) : Value.nothing();
    }

    private static Value withoutWorld(Value source) {
        if (source instanceof Value.Many(var items)) {
            return new Value.Many(items.stream().filter(item -> !isWorld(item)).toList());
        }
        return isWorld(source) ? Value.nothing() : source;
    }

    /** Behind a wide range may stand somebody whom others wait for. */
    private static boolean isWorld(Value source) {
        return source.plain()
                .filter(text -> Cidrs.reach(List.of(text)) == Cidrs.Reach.MOST)
                .isPresent();
    }
}
