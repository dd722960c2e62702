package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Unmatched;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the attributes that an update changes and that a list does not cover. Paths have no indices, and lead into JSON texts. */
public final class UnlistedUpdates {
    /** Only the resource's own: deeper in a block, tags and labels often select what a rule deletes. */
    private static final Pattern LABELS = Pattern.compile("((manifest\\.)?metadata\\.|settings\\.)?"
            + "(tags_all|(custom_|defined_|freeform_)?tags|(effective_|resource_|terraform_|user_)?labels)");

    private static final Pattern DESCRIPTIONS = Pattern.compile("(.*\\.)?(description|comment)");

    /** Settings of the provider, which no update sends to the cloud. A weaker deletion policy is a lowered protection. */
    private static final Set<String> OF_THE_PROVIDER = Set.of("timeouts", "deletion_policy");

    private final Catalog catalog;
    private final Predicate<String> listed;
    private final SortedSet<String> found = new TreeSet<>();

    private UnlistedUpdates(Catalog catalog, Predicate<String> listed) {
        this.catalog = catalog;
        this.listed = listed;
    }

    /** @param listed whether a path is covered, with everything below it */
    public static SortedSet<String> between(Catalog catalog, Value before, Value after, Predicate<String> listed) {
        UnlistedUpdates updates = new UnlistedUpdates(catalog, listed);
        updates.compare("", Canonical.of(before), Canonical.of(after));
        return updates.found;
    }

    private boolean isCovered(String path) {
        return listed.test(path)
                || OF_THE_PROVIDER.contains(path)
                || LABELS.matcher(path).matches()
                || DESCRIPTIONS.matcher(path).matches();
    }

    private void compare(String path, Value before, Value after) {
        if (before.equals(after) || isCovered(path)) {
            return;
        }
        if (both(Value.Fields.class, before, after)) {
            compareFields(path, fields(before), fields(after));
        } else if (both(Value.Many.class, before, after)) {
            compareItems(path, items(before), items(after));
        } else if (json(before).isPresent() && json(after).isPresent()) {
            compare(path, json(before).orElseThrow(), json(after).orElseThrow());
        } else {
            found.add(path);
        }
    }

    private Optional<Value> json(Value value) {
        return value.plain().flatMap(catalog::document).map(Canonical::of);
    }

    private void compareFields(String path, Map<String, Value> before, Map<String, Value> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.forEach(name -> compare(
                AttributePath.below(path, name),
                before.getOrDefault(name, Value.nothing()),
                after.getOrDefault(name, Value.nothing())));
    }

    /** Items that stay are left out, and the others are compared in order. */
    private void compareItems(String path, List<Value> before, List<Value> after) {
        List<Value> old =
                Unmatched.places(before, after).stream().map(before::get).toList();
        List<Value> now =
                Unmatched.places(after, before).stream().map(after::get).toList();
        // Only the order changes, or a block has its meaning by being there, as in `basic {}`.
        if (Stream.concat(old.stream(), now.stream()).allMatch(Value::isEmpty)) {
            found.add(path);
            return;
        }
        for (int i = 0; i < Math.max(old.size(), now.size()); i++) {
            compare(path, i < old.size() ? old.get(i) : Value.nothing(), i < now.size() ? now.get(i) : Value.nothing());
        }
    }

    private static boolean both(Class<? extends Value> kind, Value before, Value after) {
        return Stream.of(before, after).allMatch(it -> kind.isInstance(it) || it instanceof Value.Null);
    }

    private static Map<String, Value> fields(Value value) {
        return value instanceof Value.Fields(var fields) ? fields : Map.of();
    }

    private static List<Value> items(Value value) {
        return value instanceof Value.Many(var items) ? items : List.of();
    }
}
