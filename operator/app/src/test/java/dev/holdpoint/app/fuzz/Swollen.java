package dev.holdpoint.app.fuzz;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One change of a real plan in which one list, map or text has grown to thousands of its own kind. Each rule thus meets much of
 * the very thing that it looks for.
 *
 * @param change one of {@code resource_changes}
 * @param steps to the place; each but the first leads into the JSON that stands in a text
 */
record Swollen(JsonNode change, List<JsonPointer> steps) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** What there is of the many before the change. */
    enum Before {
        NONE,
        /** With the same names, so that they are compared with one another. */
        THE_SAME,
        OTHERS
    }

    /** Each place that a type has in the plans below a folder, once, in the order of the alphabet. */
    static List<Swollen> below(Path folder) throws IOException {
        Map<String, Swollen> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(one -> one.endsWith("plan.json")).sorted().toList()) {
                for (JsonNode change : JSON.readTree(file.toFile()).path("resource_changes")) {
                    JsonNode sides = change.get("change");
                    if (!sides.path("after").equals(sides.path("before"))) {
                        enter(
                                sides.path("after"),
                                List.of(JsonPointer.empty()),
                                steps -> all.putIfAbsent(
                                        new Swollen(change, steps).toString(), new Swollen(change, steps)));
                    }
                }
            }
        }
        return List.copyOf(all.values());
    }

    private static void enter(JsonNode node, List<JsonPointer> steps, Consumer<List<JsonPointer>> found) {
        Optional<JsonNode> document = document(node);
        if (document.isPresent()) {
            enter(document.get(), with(steps, steps.size(), JsonPointer.empty()), found);
        } else if (!node.isEmpty() || (node.isTextual() && !node.asText().isEmpty())) {
            found.accept(steps);
            int last = steps.size() - 1;
            node.properties()
                    .forEach(one -> enter(
                            one.getValue(), with(steps, last, steps.getLast().appendProperty(one.getKey())), found));
            if (node.isArray()) {
                enter(node.get(0), with(steps, last, steps.getLast().appendIndex(0)), found);
            }
        }
    }

    private static List<JsonPointer> with(List<JsonPointer> steps, int kept, JsonPointer last) {
        List<JsonPointer> all = new ArrayList<>(steps.subList(0, kept));
        all.add(last);
        return all;
    }

    private static Optional<JsonNode> document(JsonNode node) {
        try {
            return node.asText().startsWith("{") || node.asText().startsWith("[")
                    ? Optional.of(JSON.readTree(node.asText()))
                    : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty(); // a text like any other
        }
    }

    /** A plan of this change alone, of about so many bytes. */
    byte[] plan(int bytes, Before before) {
        ObjectNode copy = change.deepCopy();
        ObjectNode sides = (ObjectNode) copy.get("change");
        JsonNode old = sides.path("before");
        boolean both = before != Before.NONE && old.isObject();
        int each = both ? bytes / 2 : bytes;
        sides.set("after", at(sides.get("after"), steps, node -> swell(node, "a", each)));
        if (both) {
            sides.set("before", at(old, steps, node -> swell(node, before == Before.OTHERS ? "b" : "a", each)));
        }
        // Marks have the shape of what they are about.
        sides.remove(List.of("before_sensitive", "after_sensitive", "after_unknown"));
        return ("{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false, \"resource_changes\": ["
                        + copy + "]}")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** A copy; as it is where this side has no such place. */
    private static JsonNode at(JsonNode whole, List<JsonPointer> steps, UnaryOperator<JsonNode> edit) {
        JsonPointer step = steps.getFirst();
        JsonNode there = whole.at(step);
        if (there.isMissingNode() || there.isNull()) {
            return whole;
        }
        JsonNode edited = steps.size() == 1
                ? edit.apply(there)
                : document(there)
                        .<JsonNode>map(inner -> new TextNode(
                                at(inner, steps.subList(1, steps.size()), edit).toString()))
                        .orElse(there);
        if (step.matches()) {
            return edited;
        }
        JsonNode copy = whole.deepCopy();
        if (copy.at(step.head()) instanceof ArrayNode list) {
            list.set(step.last().getMatchingIndex(), edited);
        } else {
            ((ObjectNode) copy.at(step.head())).set(step.last().getMatchingProperty(), edited);
        }
        return copy;
    }

    private static JsonNode swell(JsonNode node, String mark, int bytes) {
        IntStream times = IntStream.range(
                0, bytes / numbered(node, mark + bytes, true).toString().length());
        if (node.isTextual()) {
            // A text of lines stays YAML, with other keys at its top.
            return new TextNode(times.mapToObj(i -> node.asText().contains("\n")
                            ? node.asText().replaceAll("(?m)^(?=\\w)", mark + i + "_") + "\n"
                            : node.asText() + mark + i + " ")
                    .collect(Collectors.joining()));
        }
        JsonNode all = node.deepCopy();
        times.mapToObj(i -> numbered(node, mark + i, true)).forEach(more -> {
            if (all instanceof ArrayNode list) {
                list.addAll((ArrayNode) more);
            } else if (all instanceof ObjectNode map) {
                map.setAll((ObjectNode) more);
            }
        });
        return all;
    }

    /** Of a map the keys get the number; of anything else the names inside, or the texts where it has no names. */
    private static JsonNode numbered(JsonNode node, String number, boolean top) {
        if (node instanceof ObjectNode map) {
            ObjectNode all = JSON.createObjectNode();
            map.properties().stream().filter(one -> !one.getValue().isNull()).forEach(one -> {
                boolean names =
                        !top && one.getKey().matches("(?i).*(name|id|key|resource|action|prefix|path|member)s?");
                all.set(
                        top ? number + "_" + one.getKey() : one.getKey(),
                        names || (!top && one.getValue().isContainerNode())
                                ? numbered(one.getValue(), number, false)
                                : one.getValue());
            });
            return all;
        }
        if (node instanceof ArrayNode list) {
            ArrayNode all = JSON.createArrayNode();
            list.forEach(item -> all.add(numbered(item, number, false)));
            return all;
        }
        return node.isTextual() ? new TextNode(node.asText() + number) : node;
    }

    @Override
    public String toString() {
        return change.get("type").asText() + " " + change.at("/change/actions") + " " + steps;
    }
}
