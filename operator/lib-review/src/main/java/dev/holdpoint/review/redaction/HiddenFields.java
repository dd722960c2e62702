package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.review.NestedJson;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What {@code sensitive_fields} of a {@code kubectl_manifest} hides: the engine marks the whole text alone, not what is hidden in it. */
final class HiddenFields {
    private HiddenFields() {}

    static Set<String> of(Catalog documents, PlannedAction action) {
        Set<String> hidden = new HashSet<>();
        if (action.type().equals("kubectl_manifest")) {
            hidden.addAll(of(documents, action.before()));
            hidden.addAll(of(documents, action.after()));
        }
        return hidden;
    }

    private static Set<String> of(Catalog documents, Value side) {
        if (!(side.bare() instanceof Value.Fields(var all)) || !all.containsKey("yaml_body_parsed")) {
            return Set.of();
        }
        Set<String> hidden = scalars(documents, all, "yaml_body");
        hidden.removeAll(scalars(documents, all, "yaml_body_parsed"));
        return hidden;
    }

    private static Set<String> scalars(Catalog documents, Map<String, Value> all, String name) {
        return all.getOrDefault(name, Value.nothing())
                .plain()
                .flatMap(documents::template)
                .map(NestedJson::scalars)
                .orElseGet(HashSet::new);
    }
}
