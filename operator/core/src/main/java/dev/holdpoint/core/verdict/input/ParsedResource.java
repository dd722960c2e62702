package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.Map;
import java.util.TreeMap;

/**
 * Parses a resource's JSON-valued attributes when the catalog refers to paths inside them, such as the columns of a
 * BigQuery table.
 */
final class ParsedResource {
    private ParsedResource() {}

    static ClassifiedChange weigh(Catalog catalog, PlannedAction action) {
        TypeFacts facts = catalog.facts(action, action.address());
        PlannedAction read = action;
        for (String path : facts.traits().contents()) {
            String name = path.split("\\.", 2)[0];
            read = read.of(with(catalog, read.before(), name), with(catalog, read.after(), name));
        }
        return new ClassifiedChange(read, facts);
    }

    private static Value with(Catalog catalog, Value resource, String name) {
        if (!(resource instanceof Value.Fields(var all)) || !all.containsKey(name)) {
            return resource;
        }
        Value written = all.get(name);
        Map<String, Value> found = new TreeMap<>(all);
        written.bare()
                .plain()
                .flatMap(catalog::document)
                .ifPresent(document ->
                        found.put(name, written instanceof Value.Secret ? new Value.Secret(document) : document));
        return Value.Fields.of(found);
    }
}
