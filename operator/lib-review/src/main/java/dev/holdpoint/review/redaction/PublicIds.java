package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the ids that look like keys and are none, such as that of a Cloudflare zone. The attribute's name decides. */
final class PublicIds {
    /** Prefix of a provider's types → the shape of its ids. */
    private static final Map<String, Pattern> SHAPES =
            Map.of("cloudflare_", Pattern.compile("[0-9a-f]{32}"), "mongodbatlas_", Pattern.compile("[0-9a-f]{24}"));

    private static final Pattern NAME = Pattern.compile("(?!.*(key|secret|token|client))([a-z0-9_]+_)?ids?");

    /** Objects whose keys the provider chooses. Any other may be a map of the user's variables. */
    private static final Set<String> OBJECTS = Set.of("account", "zone");

    private final Set<String> ids = new HashSet<>();

    /** Values that are marked as sensitive are left out. */
    void add(PlannedAction action) {
        SHAPES.forEach((prefix, shape) -> {
            if (action.type().startsWith(prefix)) {
                boolean credential =
                        Patterns.secretName(action.type()) || action.type().endsWith("_key");
                addFrom(action.before(), shape, credential);
                addFrom(action.after(), shape, credential);
            }
        });
    }

    /** @param credential whether the resource's own id may be half of a login */
    private void addFrom(Value block, Pattern shape, boolean credential) {
        if (block instanceof Value.Fields(var fields)) {
            fields.forEach((name, value) -> {
                if (NAME.matcher(name).matches() && !(credential && name.equals("id"))) {
                    addIds(value, shape);
                } else if (OBJECTS.contains(name)) {
                    addFrom(value, shape, false);
                } else if (value instanceof Value.Many(var items)) {
                    items.forEach(item -> addFrom(item, shape, credential));
                }
            });
        }
    }

    private void addIds(Value value, Pattern shape) {
        if (value instanceof Value.Many(var items)) {
            items.forEach(item -> addIds(item, shape));
        } else {
            value.plain().filter(shape.asMatchPredicate()).ifPresent(ids::add);
        }
    }

    /** Whether a word is an id, or several with slashes between them, as in an import. */
    boolean contains(String word) {
        return !ids.isEmpty() && Arrays.stream(word.split("/", -1)).allMatch(ids::contains);
    }
}
