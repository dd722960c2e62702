package dev.holdpoint.review.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One scalar, or one line of a text, in the engine's JSON. Documents in strings are entered.
 *
 * @param path names joined by dots, without list positions; the value of a name-value pair also has that name in it
 * @param line whether it is a line of a longer text
 */
record EngineLeaf(String path, String text, boolean line) {
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    static List<EngineLeaf> of(JsonNode value) {
        List<EngineLeaf> leaves = new ArrayList<>();
        collect("", value, leaves);
        return leaves;
    }

    /** The paths at which a tree of marks is true. */
    static List<String> marked(JsonNode marks) {
        return of(marks).stream()
                .filter(leaf -> leaf.text.equals("true"))
                .map(EngineLeaf::path)
                .toList();
    }

    private static void collect(String path, JsonNode value, List<EngineLeaf> into) {
        if (value.isObject()) {
            String label =
                    value.path("name").isTextual() ? "." + value.path("name").asText() : "";
            value.properties()
                    .forEach(it -> collect(
                            path + "." + it.getKey() + (it.getKey().equals("value") ? label : ""),
                            it.getValue(),
                            into));
        } else if (value.isArray()) {
            value.forEach(item -> collect(path, item, into));
        } else if (!value.isNull()) {
            List<String> lines = value.asText().lines().toList();
            document(value.asText())
                    .ifPresentOrElse(
                            inside -> collect(path, inside, into),
                            () -> lines.forEach(line -> into.add(new EngineLeaf(path, line, lines.size() > 1))));
        }
    }

    private static Optional<JsonNode> document(String text) {
        try {
            return text.startsWith("{") || text.startsWith("[") || text.contains("\n")
                    ? Optional.of(YAML.readTree(text)).filter(JsonNode::isContainerNode)
                    : Optional.empty();
        } catch (IOException notADocument) {
            return Optional.empty();
        }
    }

    boolean isBelow(String other) {
        return (path + ".").startsWith(other + ".");
    }

    String attribute() {
        return path.split("\\.", 3)[1];
    }
}
