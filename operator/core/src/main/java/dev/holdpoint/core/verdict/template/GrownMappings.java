package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A lookup with an unknown key keeps its result if the key is the same and the mapping has only gained entries. */
final class GrownMappings {
    private GrownMappings() {}

    /** The new resources, with such lookups written as in the deployed template. */
    static Map<String, TemplateResource> asDeployed(
            Map<String, TemplateResource> before, Map<String, TemplateResource> after) {
        Map<String, TemplateResource> all = new TreeMap<>(after);
        before.forEach((id, old) -> all.computeIfPresent(
                id,
                (any, now) -> new TemplateResource(
                        id,
                        now.type(),
                        now.path(),
                        now.schema(),
                        aligned(old.condition(), now.condition()),
                        aligned(old.properties(), now.properties()),
                        aligned(old.attributes(), now.attributes()))));
        return all;
    }

    private static Value aligned(Value old, Value now) {
        List<Value> was = Nodes.items(Nodes.get(old, "Fn::FindInMap"));
        List<Value> is = Nodes.items(Nodes.get(now, "Fn::FindInMap"));
        if (old.isEmpty()) {
            return now;
        }
        if (!was.isEmpty()
                && !is.isEmpty()
                && aligned(was.getLast(), is.getLast()).equals(was.getLast())
                && contains(is.getFirst(), was.getFirst())) {
            return old;
        }
        if (now instanceof Value.Fields(var fields)) {
            Map<String, Value> copy = new TreeMap<>(fields);
            copy.replaceAll((name, member) -> was.isEmpty() ? aligned(Nodes.get(old, name), member) : member);
            return Value.Fields.of(copy);
        }
        return now instanceof Value.Many(var items)
                        && items.size() == Nodes.items(old).size()
                ? new Value.Many(IntStream.range(0, items.size())
                        .mapToObj(i -> aligned(Nodes.items(old).get(i), items.get(i)))
                        .toList())
                : now;
    }

    private static boolean contains(Value larger, Value mapping) {
        return mapping instanceof Value.Fields(var entries)
                ? entries.entrySet().stream().allMatch(it -> contains(Nodes.get(larger, it.getKey()), it.getValue()))
                : Nodes.same(larger, mapping);
    }
}
