package dev.holdpoint.settings.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists every value in which two versions of a document differ. */
public final class FieldDifference {
    /** The fields that identify an item of a list. */
    private static final List<String> NAMES = List.of("name", "tier", "account", "address", "source", "kind");

    private final List<Line> lines = new ArrayList<>();

    private record Line(String path, String text) {}

    private FieldDifference() {}

    /** Lines that start with + or -. They leave out only the version and the installation, and may contain any character of the document. */
    public static List<String> of(Optional<HasMetadata> before, HasMetadata after) {
        return blocks(before, after).stream().flatMap(List::stream).toList();
    }

    /** The same lines, with those of one field or one item of a list together. */
    static List<List<String>> blocks(Optional<HasMetadata> before, HasMetadata after) {
        FieldDifference difference = new FieldDifference();
        difference.compare("", before.map(FieldDifference::fields).orElse(MissingNode.getInstance()), fields(after));
        Map<String, List<String>> blocks = new LinkedHashMap<>();
        difference.lines.forEach(line -> blocks.computeIfAbsent(line.path().split("]", 2)[0], any -> new ArrayList<>())
                .add(line.text()));
        return List.copyOf(blocks.values());
    }

    private static JsonNode fields(HasMetadata object) {
        return CanonicalSettings.fields(object).without(List.of("version", "rosterPin"));
    }

    private void compare(String path, JsonNode old, JsonNode now) {
        if (old.equals(now)) {
            return;
        }
        int known = lines.size();
        if (old.isObject() || now.isObject()) {
            Stream.concat(now.propertyStream(), old.propertyStream())
                    .map(Map.Entry::getKey)
                    .distinct()
                    .forEach(
                            name -> compare(path.isEmpty() ? name : path + "." + name, old.path(name), now.path(name)));
        } else if (old.path(0).isObject() || now.path(0).isObject()) {
            items(path, byName(old), byName(now));
        }
        // Also for an empty object or list, which can mean something else than none.
        if (lines.size() == known) {
            add("- ", path, old);
            add("+ ", path, now);
        }
    }

    private void items(String path, Map<String, JsonNode> old, Map<String, JsonNode> now) {
        JsonNode none = MissingNode.getInstance();
        Stream.concat(old.keySet().stream(), now.keySet().stream())
                .distinct()
                .forEach(name ->
                        compare(path + "[" + name + "]", old.getOrDefault(name, none), now.getOrDefault(name, none)));
        if (!old.keySet().stream()
                .filter(now::containsKey)
                .toList()
                .equals(now.keySet().stream().filter(old::containsKey).toList())) {
            lines.add(new Line(path, "+ " + path + " in the order " + now.keySet()));
        }
    }

    /** By position if no field tells the items apart. */
    private static Map<String, JsonNode> byName(JsonNode list) {
        Optional<String> field = NAMES.stream()
                .filter(name -> list.valueStream()
                                .map(it -> it.path(name).asText())
                                .filter(it -> it.matches("[-\\w./:]+"))
                                .distinct()
                                .count()
                        == list.size())
                .findFirst();
        Map<String, JsonNode> items = new LinkedHashMap<>();
        list.forEach(item ->
                items.put(field.map(name -> item.path(name).asText()).orElse(String.valueOf(items.size())), item));
        return items;
    }

    private void add(String sign, String path, JsonNode value) {
        if (!value.isMissingNode()
                && !(path.endsWith("[" + value.asText() + "].name")
                        && !value.asText().matches("[0-9]+"))) {
            lines.add(new Line(path, sign + path + ": " + KeyMaterial.shown(path, value)));
        }
    }
}
