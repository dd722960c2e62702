package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Unmatched;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.attributes.AttributePath;
import dev.holdpoint.core.verdict.attributes.Base64Text;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the entries that an update removes from a resource. Sensitive keys are counted, not named. */
public final class RemovedContent {
    /** What is lost where none of something runs any more. */
    public static final String ALL = "all of them";

    /** Words about a thing, which nothing depends on. */
    private static final Set<String> WORDS = Set.of(
            "tag",
            "tags",
            "tags_all",
            "labels",
            "terraform_labels",
            "effective_labels",
            "user_labels",
            "resource_labels",
            "topics",
            "annotations",
            "description",
            "alarm_description",
            "documentation",
            "comment",
            "recovery_point_tags",
            // what people read
            "message",
            "widget",
            "widgets",
            "panels",
            // less of a limit
            "limits");

    /** By these people and programs tell the items of a list apart. */
    private static final List<String> NAMES = List.of("name", "Sid", "sid", "key", "id", "rule_name", "priority");

    /** Two ways to say when something may be restarted: whoever writes the one takes the other out. */
    private static final Set<String> WINDOWS = Set.of("daily_maintenance_window", "recurring_window");

    /** What is written where the real value should come later, or by another way. */
    private static final Pattern STAND_IN = Pattern.compile(
            "(?i)<?(change|replace|fill)[-_ ]?(me|this|it|in)>?|<?placeholder>?|dummy|todo|tbd|fixme|initial");

    /** Begins keys and certificates, of which one has more lines than the next. */
    private static final String PEM = "-----BEGIN";

    private final Catalog catalog;
    private final Map<String, String> found = new TreeMap<>();

    private RemovedContent(Catalog catalog) {
        this.catalog = catalog;
    }

    /** Place → what is missing there, for people; the values may still carry the engine's marks. */
    public static Map<String, String> between(Catalog catalog, Value before, Value after) {
        RemovedContent losses = new RemovedContent(catalog);
        losses.compare("", new Marked(before.bare(), before), new Marked(after.bare(), after));
        return losses.found;
    }

    /**
     * A value, and the same one with its marks: to compare by, and to tell what may be named.
     *
     * @param marked a {@link Value.Secret} also for all that stands below one
     */
    private record Marked(Value value, Value marked) {
        Marked field(String name) {
            Value inside =
                    value instanceof Value.Fields(var all) ? all.getOrDefault(name, Value.nothing()) : Value.nothing();
            return new Marked(
                    inside, marked instanceof Value.Fields(var all) ? all.getOrDefault(name, Value.nothing()) : marked);
        }

        Marked item(int index) {
            return value instanceof Value.Many(var all)
                    ? new Marked(all.get(index), marked instanceof Value.Many(var items) ? items.get(index) : marked)
                    : this;
        }

        Marked read(Value document) {
            return new Marked(document, isHidden() ? marked : document);
        }

        boolean isHidden() {
            return marked instanceof Value.Secret;
        }
    }

    private void compare(String path, Marked before, Marked after) {
        if (after.value() instanceof Value.Unknown || before.value().equals(after.value())) {
            return;
        }
        if (after.value() instanceof Value.Many
                && !(before.value() instanceof Value.Many)
                && !before.value().isEmpty()) {
            items(path, before, List.of(before.value()), after); // policies write one item without its list
            return;
        }
        if (ScaledToZero.isCount(path)
                && ScaledToZero.isNone(after.value())
                && !before.value().isEmpty()) {
            found.put(FindingPhrases.place(path), ALL);
            return;
        }
        switch (before.value()) {
            case Value.Fields(var old) -> fields(path, before, after, old);
            case Value.Many(var old) -> items(path, before, old, after);
            case Value.Text(var old) -> text(path, before, after, old);
            case Value.Null n -> {}
            case Value.Unknown u -> {}
            case Value.Flag f -> {}
            case Value.Digits d -> {}
            case Value.Secret s -> {}
        }
    }

    private void fields(String path, Marked before, Marked after, Map<String, Value> old) {
        Map<String, Value> now = after.value() instanceof Value.Fields(var fields) ? fields : Map.of();
        List<String> missing = old.keySet().stream()
                .filter(name -> !old.get(name).isEmpty() && !WORDS.contains(name))
                .filter(name -> now.getOrDefault(name, Value.nothing()) instanceof Value.Null)
                .filter(name -> !isFilledIn(path, name, old) && !isWrittenOtherwise(name, now))
                .toList();
        Set<String> gone = Frozen.set(missing);
        boolean hidden = before.isHidden() || after.isHidden();
        // A thing's own attributes are its shape; only what people name themselves can be missed.
        if (!path.isEmpty() && !missing.isEmpty()) {
            found.put(
                    FindingPhrases.place(path),
                    hidden
                            ? missing.size() + " of " + old.size()
                            : FindingPhrases.first(
                                    missing.stream().map(FindingPhrases::quoted).toList()));
        }
        old.keySet().stream()
                .filter(name -> now.containsKey(name) && (!WORDS.contains(name) || isOfFirewall(name, old)))
                .filter(name -> path.isEmpty() || !gone.contains(name))
                .filter(name -> !isWrittenOtherwise(name, now))
                .forEach(name -> compare(
                        hidden ? path : AttributePath.below(path, name), before.field(name), after.field(name)));
    }

    private static boolean isWrittenOtherwise(String name, Map<String, Value> now) {
        return WINDOWS.contains(name)
                && now.getOrDefault(name, Value.nothing()).isEmpty()
                && WINDOWS.stream()
                        .anyMatch(other ->
                                !now.getOrDefault(other, Value.nothing()).isEmpty());
    }

    /** On Google a machine has a list of tags, and by these the rules of the firewall know it. */
    private static boolean isOfFirewall(String name, Map<String, Value> machine) {
        return name.equals("tags")
                && machine.get(name) instanceof Value.Many
                && machine.containsKey("network_interface");
    }

    /** AWS writes these into the definition of a container, where hardly anybody writes them. */
    private static boolean isFilledIn(String path, String name, Map<String, Value> old) {
        Optional<String> value = old.get(name).plain();
        return path.startsWith("container_definitions")
                && switch (name) {
                    case "cpu" -> value.equals(Optional.of("0"));
                    case "essential" -> value.equals(Optional.of("true"));
                    case "protocol" -> value.equals(Optional.of("tcp"));
                    case "hostPort" ->
                        value.equals(Optional.of("0")) || old.get(name).equals(old.get("containerPort"));
                    // of a health check
                    case "interval" -> value.equals(Optional.of("30"));
                    case "timeout" -> value.equals(Optional.of("5"));
                    case "retries" -> value.equals(Optional.of("3"));
                    default -> false;
                };
    }

    /**
     * Sets have no order: what stands there still is left out, and of the rest what is fewer is missing. Items are compared with
     * one another where they are surely the same one.
     */
    private void items(String path, Marked before, List<Value> old, Marked after) {
        List<Value> now = after.value() instanceof Value.Many(var items)
                ? items
                : after.value().isEmpty() ? List.of() : List.of(after.value());
        if (now.size() < old.size()) {
            found.put(FindingPhrases.place(path), (old.size() - now.size()) + " of " + old.size() + " elements");
            return;
        }
        List<Integer> left = Unmatched.places(old, now);
        List<Integer> others = Unmatched.places(now, old);
        Map<Value, Integer> byName = new HashMap<>();
        for (int other : others) {
            names(now.get(other)).forEach(name -> byName.putIfAbsent(name, other));
        }
        boolean single = left.size() == 1 && others.size() == 1;
        if (!single && byName.isEmpty()) {
            return; // nothing but texts, of which there may be a hundred thousand
        }
        for (int one : left) {
            Optional<Integer> twin = single
                    ? Optional.of(others.getFirst())
                    : names(old.get(one)).findFirst().map(byName::get);
            twin.ifPresent(other ->
                    compare(AttributePath.below(path, Integer.toString(one)), before.item(one), after.item(other)));
        }
    }

    private static Stream<Value> names(Value item) {
        return item instanceof Value.Fields
                ? NAMES.stream()
                        .map(name -> item.at(name).getFirst())
                        .filter(name -> name.plain().isPresent())
                : Stream.empty();
    }

    /** Policies, templates and values of charts stand in strings; what is no document has lines. */
    private void text(String path, Marked before, Marked after, String written) {
        String old = Base64Text.read(written);
        String now = after.value() instanceof Value.Text(var text) ? Base64Text.read(text) : "";
        Optional<Value> was = catalog.template(old);
        Optional<Value> is = catalog.template(now);
        if (was.isPresent() && is.isPresent()) {
            compare(path, before.read(was.get()), after.read(is.get()));
            return;
        }
        long lines = lines(old);
        long kept = lines(now);
        boolean standIn = !old.isBlank()
                && !STAND_IN.matcher(old).matches()
                && STAND_IN.matcher(now).matches();
        if (standIn) {
            found.put(FindingPhrases.place(path), "all of it to a placeholder");
        } else if (was.isPresent() && kept == 0) {
            found.put(FindingPhrases.place(path), "all of it");
        } else if (lines > 1 && kept < lines && !old.startsWith(PEM)) {
            found.put(FindingPhrases.place(path), (lines - kept) + " of " + lines + " lines");
        }
    }

    /** Without those that say nothing to a program. */
    private static long lines(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("//"))
                .count();
    }
}
