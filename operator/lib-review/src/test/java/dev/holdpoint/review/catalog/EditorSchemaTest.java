package dev.holdpoint.review.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.verdict.catalog.Holds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two read the catalog's files: an editor by the schema, the build by its own reader. They must not disagree. */
@Tag("slow")
@Tag("release")
class EditorSchemaTest {
    /** One of each kind of value that can stand in a file, and the words that mean something in some place. */
    private static final List<String> VALUES = List.of(
            "word",
            "7",
            "\"7\"",
            "true",
            "~",
            "[]",
            "[word]",
            "[[word]]",
            "{}",
            "{word: word}",
            "nothing",
            "data",
            "unknown",
            "increasing",
            "forever",
            "new-version");

    private static final int ENOUGH = 5_000;

    @Test
    void every_file_fits_the_schema_that_it_names() throws IOException {
        List<Path> files = files();
        assertThat(files).hasSizeGreaterThan(4);
        for (Path file : files) {
            Path schema = file.getParent().relativize(EditorSchema.CATALOG.resolve("schema.json"));
            assertThat(file).content().startsWith("# yaml-language-server: $schema=" + schema + "\n");
            assertThat(EditorSchema.complaints(EditorSchema.YAML.readTree(file.toFile())))
                    .as(file.toString())
                    .isEmpty();
        }
    }

    @Test
    void the_schema_knows_every_word_of_what_a_type_holds() throws IOException {
        for (Holds holds : Holds.values()) {
            assertThat(EditorSchema.complaints(EditorSchema.YAML.readTree("a: {holds: " + holds.word() + "}")))
                    .isEmpty();
        }
    }

    @Test
    void whatever_is_miswritten_the_build_and_an_editor_say_the_same() throws IOException {
        int seen = 0;
        int refused = 0;
        for (JsonNode written : oneOfEachShape()) {
            for (JsonNode miswritten : miswritten(written)) {
                boolean fits = EditorSchema.complaints(miswritten).isEmpty();
                assertThat(fits).as(miswritten.toString()).isEqualTo(builds(miswritten));
                seen++;
                refused += fits ? 0 : 1;
            }
        }
        assertThat(seen).isGreaterThan(ENOUGH);
        assertThat(refused).isBetween(seen / 4, seen - seen / 10);
    }

    private static boolean builds(JsonNode file) throws IOException {
        try (JsonParser parser = CatalogFiles.JSON.createParser(file.toString())) {
            return !CatalogFiles.read(parser, "x").isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Files of one entry each, no two with the same fields. */
    private static List<JsonNode> oneOfEachShape() throws IOException {
        List<JsonNode> all = new ArrayList<>();
        Set<Set<String>> shapes = new HashSet<>();
        for (Path file : files()) {
            for (JsonNode entry : EditorSchema.YAML.readTree(file.toFile())) {
                Set<String> fields = new HashSet<>();
                entry.fieldNames().forEachRemaining(fields::add);
                if (shapes.add(fields)) {
                    all.add(EditorSchema.YAML.createObjectNode().set("a_type", entry));
                }
            }
        }
        return all;
    }

    /** The same file with one mistake, in each place and of each kind. */
    private static List<JsonNode> miswritten(JsonNode file) throws IOException {
        List<JsonNode> all = new ArrayList<>();
        for (List<String> place : places(file.get("a_type"), List.of())) {
            all.add(edited(file, place, parent -> parent.remove(place.getLast())));
            all.add(edited(file, place, parent -> parent.set(place.getLast() + "s", parent.remove(place.getLast()))));
            for (String value : VALUES) {
                JsonNode other = EditorSchema.YAML.readTree(value);
                all.add(edited(file, place, parent -> parent.set(place.getLast(), other)));
            }
        }
        return all;
    }

    private static JsonNode edited(JsonNode file, List<String> place, Consumer<ObjectNode> edit) {
        JsonNode copy = file.deepCopy();
        JsonNode parent = copy.get("a_type");
        for (String step : place.subList(0, place.size() - 1)) {
            parent = parent instanceof ArrayNode list ? list.get(Integer.parseInt(step)) : parent.get(step);
        }
        edit.accept((ObjectNode) parent);
        return copy;
    }

    /** Every field, however deep, as the steps to it. */
    private static List<List<String>> places(JsonNode node, List<String> above) {
        List<List<String>> all = new ArrayList<>();
        if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                all.addAll(places(list.get(i), below(above, Integer.toString(i))));
            }
        }
        node.fieldNames().forEachRemaining(name -> {
            List<String> place = below(above, name);
            all.add(place);
            all.addAll(places(node.get(name), place));
        });
        return all;
    }

    private static List<String> below(List<String> above, String step) {
        return Stream.concat(above.stream(), Stream.of(step)).toList();
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(EditorSchema.CATALOG)) {
            return all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }
}
