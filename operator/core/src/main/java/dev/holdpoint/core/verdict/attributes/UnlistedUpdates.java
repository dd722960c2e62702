package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Unmatched;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.HashSet;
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
    private final Predicate<String> named;
    private final SortedSet<String> found = new TreeSet<>();

    private UnlistedUpdates(Catalog catalog, Predicate<String> listed, Predicate<String> named) {
        this.catalog = catalog;
        this.listed = listed;
        this.named = named;
    }

    /**
     * @param listed whether a path is covered, with everything below it
     * @param named whether the keys directly below a path may be named. Otherwise the result has that path, because a
     *     map's keys may be secrets.
     */
    public static SortedSet<String> between(
            Catalog catalog, Value before, Value after, Predicate<String> listed, Predicate<String> named) {
        UnlistedUpdates updates = new UnlistedUpdates(catalog, listed, named);
        updates.compare("", "", Canonical.of(before), Canonical.of(after));
        return updates.found;
    }

    private boolean isCovered(String path) {
        return listed.test(path)
                || OF_THE_PROVIDER.contains(path)
                || LABELS.matcher(path).matches()
                || DESCRIPTIONS.matcher(path).matches();
    }

    /** @param shown the part of the path that may be named */
    private void compare(String path, String shown, Value before, Value after) {
        if (before.equals(after) || isCovered(path)) {
            return;
        }
        if (both(Value.Fields.class, before, after)) {
            compareFields(path, shown, fields(before), fields(after));
        } else if (both(Value.Many.class, before, after)) {
            compareItems(path, shown, items(before), items(after));
        } else if (json(before).isPresent() && json(after).isPresent()) {
            compare(path, shown, json(before).orElseThrow(), json(after).orElseThrow());
        } else {
            found.add(shown);
        }
    }

    private Optional<Value> json(Value value) {
        return value.plain().flatMap(catalog::document).map(Canonical::of);
    }

    private void compareFields(String path, String shown, Map<String, Value> before, Map<String, Value> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        boolean open = path.isEmpty() || (shown.equals(path) && named.test(path));
        names.forEach(name -> compare(
                AttributePath.below(path, name),
                open ? AttributePath.below(path, name) : shown,
                before.getOrDefault(name, Value.nothing()),
                after.getOrDefault(name, Value.nothing())));
    }

    /** Items that stay are left out, and the others are compared in order. */
    private void compareItems(String path, String shown, List<Value> before, List<Value> after) {
        List<Value> old =
                Unmatched.places(before, after).stream().map(before::get).toList();
        List<Value> now =
                Unmatched.places(after, before).stream().map(after::get).toList();
        // The order changes, or a block has its meaning by being there, as in `basic {}`.
        if (!staying(before, after).equals(staying(after, before))
                || Stream.concat(old.stream(), now.stream()).allMatch(Value::isEmpty)) {
            found.add(shown);
            return;
        }
        for (int i = 0; i < Math.max(old.size(), now.size()); i++) {
            compare(
                    path,
                    shown,
                    i < old.size() ? old.get(i) : Value.nothing(),
                    i < now.size() ? now.get(i) : Value.nothing());
        }
    }

    /** The items that the other list has too, in the order of their first occurrence. */
    private static List<Value> staying(List<Value> items, List<Value> others) {
        return items.stream().filter(new HashSet<>(others)::contains).distinct().toList();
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
