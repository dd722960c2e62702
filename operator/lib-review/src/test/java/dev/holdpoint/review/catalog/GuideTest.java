package dev.holdpoint.review.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** The {@code README.md} of the catalog tells of each field that a type may have, and its examples stand in the catalog. */
class GuideTest {
    private static final int FIELDS = 30;

    /** A row: fields, what they say, a type and an excerpt of it. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`.+?`) \\| .+ \\| `([a-z0-9_]+)`: `(.+)` \\|$");

    private static final Pattern FIELD = Pattern.compile("`([a-z]+)");

    private static List<MatchResult> rows() throws IOException {
        Path guide = EditorSchema.CATALOG.resolve("README.md");
        return ROW.matcher(Files.readString(guide)).results().toList();
    }

    @Test
    void it_tells_of_each_field_that_the_schema_has() throws IOException {
        Set<String> told = rows().stream()
                .flatMap(row -> FIELD.matcher(row.group(1)).results())
                .map(field -> field.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        JsonNode schema = new ObjectMapper()
                .readTree(EditorSchema.CATALOG.resolve("schema.json").toFile())
                .get("definitions");
        Set<String> fields = Stream.of(
                        schema.at("/entry/properties"),
                        schema.at("/sides/additionalProperties/properties"),
                        schema.at("/warned/additionalProperties/properties"),
                        schema.at("/expiry/properties"),
                        schema.at("/disruption/properties"),
                        schema.at("/wipe/properties"),
                        schema.at("/door/properties"))
                .flatMap(properties -> properties.properties().stream())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(fields).hasSizeGreaterThan(FIELDS - 1);
        assertThat(told).isEqualTo(fields);
    }

    @Test
    void each_example_stands_in_the_catalog() throws IOException {
        Map<String, JsonNode> types = new HashMap<>();
        try (Stream<Path> files = Files.list(EditorSchema.CATALOG)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".yaml")).toList()) {
                EditorSchema.YAML
                        .readTree(file.toFile())
                        .properties()
                        .forEach(one -> types.put(one.getKey(), one.getValue()));
            }
        }
        assertThat(rows())
                .hasSizeGreaterThan(FIELDS - 1)
                .allSatisfy(row -> assertThat(has(types.get(row.group(2)), EditorSchema.YAML.readTree(row.group(3))))
                        .as(row.group())
                        .isTrue());
    }

    /** Whether an entry says at least this; one word stands for a list of it. */
    private static boolean has(JsonNode entry, JsonNode excerpt) {
        if (entry == null) {
            return false;
        }
        if (excerpt.isObject()) {
            return excerpt.properties().stream().allMatch(one -> has(entry.get(one.getKey()), one.getValue()));
        }
        if (excerpt.isArray()) {
            return StreamSupport.stream(excerpt.spliterator(), false)
                    .allMatch(one ->
                            StreamSupport.stream(entry.spliterator(), false).anyMatch(item -> has(item, one)));
        }
        return entry.isArray()
                ? StreamSupport.stream(entry.spliterator(), false).anyMatch(item -> has(item, excerpt))
                : entry.asText().equals(excerpt.asText());
    }
}
