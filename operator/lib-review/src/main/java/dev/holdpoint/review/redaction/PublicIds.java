package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the ids and names that look like keys and are none, such as the id of a Cloudflare zone, or a bucket name with a random suffix. */
final class PublicIds {
    /** Prefix of a provider's types → the shape of its ids. */
    private static final Map<String, Pattern> SHAPES =
            Map.of("cloudflare_", Pattern.compile("[0-9a-f]{32}"), "mongodbatlas_", Pattern.compile("[0-9a-f]{24}"));

    private static final Pattern NAME = Pattern.compile("(?!.*(key|secret|token|client))([a-z0-9_]+_)?ids?");

    /** Objects whose keys the provider chooses. Any other may be a map of the user's variables. */
    private static final Set<String> OBJECTS = Set.of("account", "zone");

    private static final Pattern CLOUDS = Pattern.compile("(aws|google|azurerm)_.+");

    /** As the clouds allow for buckets, accounts and servers. Most keys have capitals, or are hexadecimal. */
    private static final Pattern CLOUD_NAME = Pattern.compile("[a-z][a-z0-9._-]{15,62}");

    private final Set<String> ids = new HashSet<>();

    /** Values that are marked as sensitive are left out. */
    void add(PlannedAction action, Catalog catalog) {
        if (CLOUDS.matcher(action.type()).matches()) {
            addNames(action, action.before(), catalog);
            addNames(action, action.after(), catalog);
        }
        SHAPES.forEach((prefix, shape) -> {
            if (action.type().startsWith(prefix)) {
                boolean credential =
                        Patterns.secretName(action.type()) || action.type().endsWith("_key");
                addFrom(action.before(), shape, credential);
                addFrom(action.after(), shape, credential);
            }
        });
    }

    /** The name of an object in a bucket may be all that protects it, so types whose replacement is an edit are left out. */
    private void addNames(PlannedAction action, Value resource, Catalog catalog) {
        if (resource instanceof Value.Fields(var fields)) {
            fields.forEach((attribute, value) -> {
                if (value instanceof Value.Text(var name)
                        && CLOUD_NAME.matcher(name).matches()
                        && !Patterns.secretName(attribute)
                        && Patterns.random(name)) {
                    TypeFacts facts = catalog.facts(action.type(), action.address());
                    if (facts.identity().contains(attribute)
                            && !facts.traits().credential()
                            && !facts.newVersion()
                            && !Patterns.isHex(name)) {
                        ids.addAll(List.of(name.split("\\.", -1)));
                    }
                }
            });
        }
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

    /** Whether a word is an id, or a path in which only ids look random, as in an import or an Azure resource id. */
    boolean contains(String word) {
        if (ids.isEmpty()) {
            return false;
        }
        List<String> rest = Arrays.stream(word.split("/", -1))
                .filter(part -> !ids.contains(part))
                .toList();
        return rest.stream().noneMatch(Patterns::random) && !Patterns.random(String.join("/", rest));
    }
}
