package dev.holdpoint.core.verdict.kubernetes;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Normalizes Kubernetes manifest resources. One provider has the object as a value plus the cluster's response, the
 * other as text plus derived fields. Both become one value under {@code manifest}, so that one catalog entry covers
 * them and nothing is reported twice.
 */
public final class Manifests {
    private static final String MANIFEST = "manifest";

    /** The text as it is applied, a secret as a whole. */
    private static final String WRITTEN = "yaml_body";

    /** The same for people: without what {@code sensitive_fields} names, which whoever writes the change chooses. */
    private static final String SHOWN = "yaml_body_parsed";

    private static final Set<String> AGAIN =
            Set.of("object", "yaml_body", "yaml_body_parsed", "yaml_incluster", "live_manifest_incluster");

    private Manifests() {}

    public static PlannedAction read(Catalog catalog, PlannedAction action) {
        return switch (action.type()) {
            case "kubernetes_manifest", "kubectl_manifest" ->
                action.of(once(catalog, action.before()), once(catalog, action.after()));
            case "helm_release" -> action.of(rendered(action.before()), rendered(action.after()));
            default -> action;
        };
    }

    /** What the object is; empty for whatever is none. */
    public static Optional<String> kind(PlannedAction action) {
        Value resource = action.before().isEmpty() ? action.after() : action.before();
        return resource.bare().at(MANIFEST + ".kind").getFirst().plain();
    }

    /** Helm keeps what it made of a chart, and nobody marks the passwords that a chart prints in its notes or draws itself. */
    private static Value rendered(Value release) {
        if (!(release instanceof Value.Fields(var all))) {
            return release;
        }
        Map<String, Value> found = new TreeMap<>(all);
        found.computeIfPresent("metadata", (name, kept) -> withoutTexts(kept));
        return Value.Fields.of(found);
    }

    /** A list of one in version 2 of the provider. */
    private static Value withoutTexts(Value metadata) {
        if (metadata instanceof Value.Many(var items)) {
            return new Value.Many(items.stream().map(Manifests::withoutTexts).toList());
        }
        if (!(metadata instanceof Value.Fields(var all))) {
            return metadata;
        }
        Map<String, Value> found = new TreeMap<>(all);
        found.keySet().removeAll(Set.of("notes", "values"));
        return Value.Fields.of(found);
    }

    private static Value once(Catalog catalog, Value resource) {
        if (!(resource instanceof Value.Fields(var all))) {
            return resource;
        }
        Map<String, Value> found = new TreeMap<>(all);
        if (!all.containsKey(MANIFEST)) {
            Optional<Value> shown = object(catalog, all, SHOWN);
            Optional<Value> read = object(catalog, all, WRITTEN)
                    .map(written -> shown.map(open -> hide(written, open))
                            .orElseGet(() ->
                                    all.get(WRITTEN) instanceof Value.Secret ? new Value.Secret(written) : written))
                    .or(() -> shown);
            if (read.isEmpty()) {
                return resource;
            }
            found.put(MANIFEST, read.get());
        }
        found.keySet().removeAll(AGAIN);
        return Value.Fields.of(found);
    }

    private static Optional<Value> object(Catalog catalog, Map<String, Value> all, String name) {
        return all.getOrDefault(name, Value.nothing()).bare().plain().flatMap(catalog::template);
    }

    /** What is written, to be judged, with a mark wherever people are shown something else. */
    private static Value hide(Value written, Value shown) {
        if (written.equals(shown)) {
            return written;
        }
        if (written instanceof Value.Fields(var all) && shown instanceof Value.Fields(var open)) {
            Map<String, Value> found = new TreeMap<>(open);
            all.forEach((name, value) -> found.put(name, hide(value, open.getOrDefault(name, Value.nothing()))));
            return Value.Fields.of(found);
        }
        if (written instanceof Value.Many(var all)
                && shown instanceof Value.Many(var open)
                && all.size() == open.size()) {
            return new Value.Many(IntStream.range(0, all.size())
                    .mapToObj(i -> hide(all.get(i), open.get(i)))
                    .toList());
        }
        return new Value.Secret(written);
    }
}
