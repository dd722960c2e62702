package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes the effective values of settings that override defaults which no plan shows. For a Helm chart, later values
 * files override earlier ones, and {@code set} overrides them all. Source: Helm, "Values Files".
 */
public final class EffectiveSettings {
    private static final Value OFF = new Value.Flag(false);
    private static final Set<String> ON = Set.of("true", "yes", "on", "y");
    private static final Set<String> NOTHING = Set.of("", "---", "...", "null", "~");

    /** Real charts get a handful; each reading has a price, however short the file is. */
    private static final int MOST_FILES = 200;

    /**
     * One of them.
     *
     * @param attribute of the thing, in which it stands
     * @param path with the attribute
     * @param values of several blocks together; one that is unknown where a whole file is, or cannot be read
     */
    public record Setting(String attribute, String path, List<Value> values) {}

    private EffectiveSettings() {}

    /**
     * By their names, without the attribute that they stand in.
     *
     * @param attributes the weakest first
     * @param resource without marks of what is sensitive
     */
    public static Map<String, Setting> of(Catalog catalog, List<String> attributes, Value resource) {
        Map<String, Setting> all = new TreeMap<>();
        for (String attribute : attributes) {
            Value written = resource.at(attribute).getFirst();
            List<Value> unread = new ArrayList<>();
            List<Value> parts = written instanceof Value.Many(var items) ? items : List.of(written);
            for (Value part : parts) {
                Value read =
                        parts.size() > MOST_FILES && part instanceof Value.Text ? unread(part) : read(catalog, part);
                GroupedValues.of(catalog, attribute, Map.of(attribute, switches("", read)))
                        .forEach((path, values) -> {
                            if (path.equals(attribute)) {
                                unread.addAll(values); // no later file takes the place of one that nobody knows
                            } else {
                                all.put(path.substring(attribute.length()), new Setting(attribute, path, values));
                            }
                        });
            }
            if (!unread.isEmpty()) {
                all.put(attribute, new Setting(attribute, attribute, unread));
            }
        }
        return all;
    }

    /** One line is a file, too; of a single setting only its name and value say something. */
    private static Value read(Catalog catalog, Value part) {
        if (part instanceof Value.Fields(var entries) && entries.containsKey(GroupedValues.SETTING)) {
            return Value.Fields.of(Map.of(
                    GroupedValues.setting(entries).orElse(GroupedValues.SETTING), entries.get(GroupedValues.SETTING)));
        }
        return part.plain()
                .map(text -> catalog.template(text.indexOf('\n') < 0 ? text + "\n" : text)
                        .orElse(isEmpty(text) ? Value.Fields.of(Map.of()) : unread(part)))
                .orElse(part);
    }

    /** With its text, which tells whether it changes; marked, so that nobody tries to read it again. */
    private static Value unread(Value file) {
        return new Value.Many(List.of(Value.unknown(), new Value.Secret(file)));
    }

    /** Any other file that is no document here may be one to the chart: too long, too deep, or spelled as its reader allows. */
    private static boolean isEmpty(String text) {
        return text.lines().map(String::strip).allMatch(line -> NOTHING.contains(line) || line.startsWith("#"));
    }

    /** To a template null, 0 and an empty text are as false as false is, and an alias may stand for any of them. */
    private static Value switches(String name, Value value) {
        if (value instanceof Value.Fields(var entries)) {
            Map<String, Value> all = new TreeMap<>();
            entries.forEach((inner, item) -> all.put(inner, switches(inner, item)));
            return Value.Fields.of(all);
        }
        boolean on = value.plain()
                .filter(word -> ON.contains(word.toLowerCase(Locale.ROOT)))
                .isPresent();
        boolean off = value instanceof Value.Null
                ? !name.isEmpty()
                : !on && (name.equals("enabled") || name.endsWith(".enabled"));
        return off ? OFF : value;
    }
}
