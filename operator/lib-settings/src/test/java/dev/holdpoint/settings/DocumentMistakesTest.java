package dev.holdpoint.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.approval.Parsed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A mistake in a document is reported with its line and field, what is expected and an example. */
class DocumentMistakesTest {
    private static final Map<String, String> VALUES = Map.of(
            "string", "'1'", "integer", "0", "number", "1.5", "boolean", "true", "array", "[a]", "object", "{a: b}");
    private static final String HEAD = "apiVersion: holdpoint.dev/v1alpha1\nkind: %s\nmetadata: {name: a}\nspec:";

    /** @param before a document that ends where the field's value begins */
    private record Place(String field, JsonNode schema, String before, int depth) {
        Stream<Place> all() {
            String next = before + "\n" + "  ".repeat(depth);
            Stream<Place> inside = schema.has("items")
                    ? Stream.of(new Place(field + "[0]", schema.get("items"), next + "-", depth + 1))
                    : schema.path("properties")
                            .propertyStream()
                            .map(it -> new Place(
                                    field + "." + it.getKey(), it.getValue(), next + it.getKey() + ":", depth + 1));
            return Stream.concat(Stream.of(this), inside.flatMap(Place::all));
        }
    }

    static Stream<JsonNode> crds() throws IOException {
        List<JsonNode> crds = new ArrayList<>();
        try (var files = Files.newDirectoryStream(Path.of(System.getProperty("holdpoint.root"), "crds"), "*.yaml")) {
            for (Path file : files) {
                crds.add(YamlDocuments.read(Files.readString(file)).orThrow().getFirst());
            }
        }
        return crds.stream();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("crds")
    void each_wrong_type_in_each_field_of_each_kind(JsonNode crd) {
        JsonNode spec = crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        String head = HEAD.formatted(crd.at("/spec/names/kind").asText());
        for (Place place : new Place("spec", spec, head, 1).all().toList()) {
            String example = FieldExamples.of(place.schema, place.field);
            VALUES.forEach((type, value) -> {
                if (!type.equals(place.schema.path("type").asText())) {
                    assertThat(mistake(spec, place.before + " " + value))
                            .startsWith("line " + place.before.lines().count() + ": " + place.field + ": expected ")
                            .endsWith("; for example " + example);
                }
            });
            JsonNode shown =
                    YamlDocuments.read(example.replace("`", "")).orThrow().getFirst();
            assertThat(new FieldSchema(place.schema, !place.schema.has("properties") && !place.schema.has("items"))
                            .problem(
                                    place.field.endsWith("]")
                                            ? shown
                                            : shown.elements().next(),
                                    place.field))
                    .as(example)
                    .isEmpty();
        }
    }

    /** Settings are read as a pull request's are. */
    private static String mistake(JsonNode spec, String text) {
        if (spec.path("properties").has("signatures") && spec.path("properties").has("version")) {
            return assertThatThrownBy(() -> SettingsFile.read("a.yaml", text))
                    .hasMessageStartingWith("a.yaml, ")
                    .actual()
                    .getMessage()
                    .substring("a.yaml, ".length());
        }
        return reason(YamlDocuments.located(text)
                .orThrow()
                .getFirst()
                .spec(new FieldSchema(spec, true), CanonicalSettings.JSON, Object.class));
    }

    private static String reason(Parsed<?> parsed) {
        return ((Parsed.Bad<?>) parsed).reason();
    }

    @Test
    void the_line_counts_empty_documents_and_the_items_of_a_list() {
        String stack = HEAD.formatted("InfrastructureStack");
        String text = "---\n---\nkind: List\nitems:\n-\n" + (stack + " {}").indent(2) + "-\n"
                + (stack + "\n  disposable: true").indent(2);

        assertThatThrownBy(() -> SettingsFile.read("a.yaml", text))
                .hasMessage(
                        "a.yaml, line 15: spec.disposable: expected a mapping, found a boolean; for example `disposable: {until: \"2027-01-31\"}`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            b: "hunter2          | expected a closing quote, as in `name: "prod"` (at b)
            b: [hunter2          | expected values with commas
            b: {c: hunter2       | expected values with commas
            b:hunter2            | expected a colon and a space
            b: hunter2: c        | expected one field or item per line
            ~  b: hunter2~       | expected one field or item per line
            - hunter2            | expected one field or item per line
            b: @hunter2          | expected a field and its value
            b: {{ hunter2 }}     | expected a field and its value
            b: .inf              | expected a field and its value
            b: "hunter2\\."      | a backslash in double quotes
            b: hunter\0332       | the control character U+001B
            a: hunter2           | a field is given twice
            """)
    void broken_yaml_is_explained_without_its_values(String line, String cause) {
        assertThat(reason(YamlDocuments.read("a: 1\n" + line + "\nz: 1\n")))
                .startsWith("line 2: " + cause)
                .doesNotContain("hunter");
    }

    @Test
    void a_limit_of_the_parser_is_named() {
        assertThat(reason(YamlDocuments.read("[".repeat(1_100) + "]".repeat(1_100))))
                .contains("nested too deeply");
    }
}
