package dev.holdpoint.review.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import com.networknt.schema.ValidationMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** The schema by which editors check the catalog's files, as they do it. */
final class EditorSchema {
    static final Path CATALOG =
            Path.of(System.getProperty("holdpoint.root"), "operator", "lib-review", "src", "main", "catalog");
    static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final JsonSchema SCHEMA = load();

    private EditorSchema() {}

    /** What an editor would underline; empty when nothing. */
    static Set<ValidationMessage> complaints(JsonNode file) {
        return SCHEMA.validate(file);
    }

    private static JsonSchema load() {
        try {
            return JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V7)
                    .getSchema(Files.readString(CATALOG.resolve("schema.json")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
