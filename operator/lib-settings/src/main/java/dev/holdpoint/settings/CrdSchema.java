package dev.holdpoint.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.api.Holdpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates a spec from a file as the API server would, using the same CRD: types, ranges, lengths, patterns and
 * {@link CrdRules}. Missing fields are left to the caller, because a local check needs no version or signatures.
 * Source: Kubernetes, "Specifying a structural schema".
 */
public final class CrdSchema {
    private final JsonNode spec;

    private CrdSchema(JsonNode spec) {
        this.spec = spec;
    }

    /** @param kind one of ours, as {@code ChangePolicy} */
    public static CrdSchema of(String kind) {
        String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s";
        String name = "/crds/" + plural + "." + Holdpoint.GROUP + ".yaml";
        try (InputStream in = CrdSchema.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalArgumentException("no kind of ours: " + kind);
            }
            return new CrdSchema(
                    new YAMLMapper().readTree(in).at("/spec/versions/0/schema/openAPIV3Schema/properties/spec"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }

    /** The first wrong field, with what is expected there. */
    public Optional<String> problem(JsonNode value) {
        return problem(spec, value, "spec");
    }

    /** The first required field that is missing. */
    public Optional<String> missing(JsonNode value) {
        return missing(spec, value, "spec");
    }

    private static Optional<String> missing(JsonNode schema, JsonNode value, String at) {
        return schema.path("required")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> !value.hasNonNull(name))
                .map(name -> at + "." + name + " is missing")
                .findFirst()
                .or(() -> value.properties().stream()
                        .flatMap(field -> missing(
                                schema.path("properties").path(field.getKey()),
                                field.getValue(),
                                at + "." + field.getKey())
                                .stream())
                        .findFirst());
    }

    private static Optional<String> problem(JsonNode schema, JsonNode value, String at) {
        if (value.isNull()) {
            return Optional.empty(); // the API server leaves such a field out
        }
        return expected(schema, value)
                .map(what -> at + ": expected " + what)
                .or(() -> inside(schema, value, at))
                .or(() -> CrdRules.broken(schema, value).map(message -> at + ": " + message));
    }

    private static Optional<String> inside(JsonNode schema, JsonNode value, String at) {
        Optional<String> found = Optional.empty();
        for (int i = 0; value.isArray() && i < value.size() && found.isEmpty(); i++) {
            found = problem(schema.path("items"), value.get(i), at + "[" + i + "]");
        }
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            JsonNode own = schema.has("properties")
                    ? schema.get("properties").path(field.getKey())
                    : schema.path("additionalProperties");
            found = found.or(() -> problem(own, field.getValue(), at + "." + field.getKey()));
        }
        return found;
    }

    private static Optional<String> expected(JsonNode schema, JsonNode value) {
        return switch (schema.path("type").asText()) {
            case "integer" ->
                value.canConvertToExactIntegral() && value.canConvertToLong()
                        ? range(schema, "minimum", "maximum", value.asLong(), "")
                        : Optional.of("a whole number");
            case "string" -> value.isTextual() ? text(schema, value.asText()) : Optional.of("a text; put it in quotes");
            case "boolean" -> value.isBoolean() ? Optional.empty() : Optional.of("true or false");
            case "array" -> range(schema, "minItems", "maxItems", value.size(), " items");
            case "object" -> range(schema, "minProperties", "maxProperties", value.size(), " fields");
            default -> Optional.empty();
        };
    }

    private static Optional<String> text(JsonNode schema, String text) {
        // Jackson takes "0" for the first of them.
        if (schema.has("enum")
                && schema.get("enum")
                        .valueStream()
                        .noneMatch(word -> word.asText().equals(text))) {
            return Optional.of("one of " + schema.get("enum"));
        }
        String pattern = schema.path("pattern").asText();
        return range(schema, "minLength", "maxLength", text.codePointCount(0, text.length()), " characters")
                .or(() -> Pattern.compile(pattern).matcher(text).find()
                        ? Optional.empty()
                        : Optional.of("a text that matches " + pattern));
    }

    private static Optional<String> range(JsonNode schema, String least, String most, long found, String unit) {
        if (schema.has(least) && found < schema.get(least).asLong()) {
            return Optional.of("at least " + schema.get(least).asLong() + unit + ", found " + found);
        }
        return schema.has(most) && found > schema.get(most).asLong()
                ? Optional.of("at most " + schema.get(most).asLong() + unit + ", found " + found)
                : Optional.empty();
    }
}
