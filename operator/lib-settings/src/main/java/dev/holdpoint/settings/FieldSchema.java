package dev.holdpoint.settings;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks a value against an OpenAPI schema, and words each mistake: the field, what is expected, and an example.
 * Source: Kubernetes, "Specifying a structural schema".
 */
public final class FieldSchema {
    private final JsonNode root;
    private final boolean limits;

    /** @param limits whether ranges, lengths, patterns and {@link CrdRules} count, besides names and types */
    FieldSchema(JsonNode root, boolean limits) {
        this.root = root;
        this.limits = limits;
    }

    /** See {@link TimeFields#normalize}. */
    Optional<FieldProblem> normalizeTimes(JsonNode value, String at) {
        return TimeFields.normalize(root, value, at);
    }

    /** The first mistake. Only the items of lists must have their required fields. */
    Optional<FieldProblem> problem(JsonNode value, String at) {
        return problem(root, value, at);
    }

    private Optional<FieldProblem> problem(JsonNode schema, JsonNode value, String at) {
        return wrongType(schema, value)
                .or(() -> limits ? outOfLimits(schema, value) : Optional.empty())
                .map(expected -> FieldProblem.at(at, "expected " + expected + example(schema, at)))
                .or(() -> inside(schema, value, at))
                .or(() -> limits
                        ? CrdRules.broken(schema, value).map(rule -> FieldProblem.at(at, rule))
                        : Optional.empty());
    }

    private Optional<FieldProblem> inside(JsonNode schema, JsonNode value, String at) {
        Optional<FieldProblem> found = Optional.empty();
        if (!schema.has("type")) {
            return found;
        }
        for (int i = 0; value.isArray() && i < value.size() && found.isEmpty(); i++) {
            found = item(schema.path("items"), value.get(i), at + "[" + i + "]");
        }
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            found = found.or(
                    () -> member(schema, field.getKey(), field.getValue(), FieldProblem.child(at, field.getKey())));
        }
        return found;
    }

    private Optional<FieldProblem> item(JsonNode schema, JsonNode value, String at) {
        if (value.isNull()) {
            return Optional.of(new FieldProblem(at, at + " is empty" + example(schema, at)));
        }
        // A misspelt field explains a missing one, and a missing one explains a broken rule.
        return new FieldSchema(schema, false)
                .problem(value, at)
                .or(() -> missing(schema, value, at))
                .or(() -> limits ? problem(schema, value, at) : Optional.empty());
    }

    private Optional<FieldProblem> member(JsonNode parent, String name, JsonNode value, String at) {
        JsonNode known = parent.path("properties");
        JsonNode schema = known.has(name) ? known.get(name) : parent.path("additionalProperties");
        if (schema.isMissingNode()) {
            List<String> names = known.propertyStream().map(Map.Entry::getKey).toList();
            return Optional.of(FieldProblem.at(
                    at,
                    "unknown field; "
                            + Misspelling.of(name, names)
                                    .map(meant -> "did you mean " + meant + ", as in "
                                            + FieldExamples.of(known.get(meant), meant) + "?")
                                    .orElseGet(() -> "known are " + String.join(", ", names))));
        }
        // The API server drops a field that is null.
        return value.isNull() ? Optional.empty() : problem(schema, value, at);
    }

    /** The first required field that this object itself lacks. */
    static Optional<FieldProblem> missing(JsonNode schema, JsonNode value, String at) {
        return schema.path("required")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> !value.hasNonNull(name))
                .findFirst()
                .map(name -> new FieldProblem(
                        at + "." + name,
                        at + "." + name + " is missing"
                                + example(schema.path("properties").path(name), name)));
    }

    private static String example(JsonNode schema, String at) {
        return "; for example " + FieldExamples.of(schema, at);
    }

    private static Optional<String> wrongType(JsonNode schema, JsonNode value) {
        if (schema.has("enum")) {
            return unless(schema.get("enum").valueStream().anyMatch(value::equals), "one of ")
                    .map(it -> it
                            + schema.get("enum")
                                    .valueStream()
                                    .map(JsonNode::asText)
                                    .collect(Collectors.joining(", ")));
        }
        Optional<String> expected = switch (schema.path("type").asText()) {
            case "integer" -> unless(value.canConvertToExactIntegral(), "a whole number");
            case "string" -> unless(value.isTextual(), value.isValueNode() ? "a text in quotes" : "a text");
            case "boolean" -> unless(value.isBoolean(), "true or false");
            case "array" -> unless(value.isArray(), "a list");
            case "object" -> unless(value.isObject(), "a mapping");
            default -> Optional.empty();
        };
        return expected.map(it -> it + ", found " + found(value));
    }

    /** The value itself may be a secret in the wrong place. */
    private static String found(JsonNode value) {
        return switch (value.getNodeType()) {
            case ARRAY -> "a list";
            case OBJECT, POJO -> "a mapping";
            case STRING -> "a text";
            case BINARY -> "binary data";
            case NUMBER -> value.isIntegralNumber() ? "a number" : "a decimal number";
            case BOOLEAN -> "a boolean";
            case NULL, MISSING -> "nothing";
        };
    }

    /** The limit that a value of the right type breaks. */
    static Optional<String> outOfLimits(JsonNode schema, JsonNode value) {
        return switch (schema.path("type").asText()) {
            case "integer" ->
                unless(value.canConvertToLong(), "a number with fewer digits")
                        .or(() -> range(schema, "minimum", "maximum", value.asLong(), ""));
            case "string" -> text(schema, value.asText());
            case "array" -> range(schema, "minItems", "maxItems", value.size(), " items");
            case "object" -> range(schema, "minProperties", "maxProperties", value.size(), " fields");
            default -> Optional.empty();
        };
    }

    private static Optional<String> text(JsonNode schema, String text) {
        String pattern = schema.path("pattern").asText();
        return range(schema, "minLength", "maxLength", text.codePointCount(0, text.length()), " characters")
                .or(() -> unless(Pattern.compile(pattern).matcher(text).find(), "a text that matches " + pattern));
    }

    private static Optional<String> range(JsonNode schema, String least, String most, long found, String unit) {
        if (schema.has(least) && found < schema.get(least).asLong()) {
            return Optional.of("at least " + schema.get(least).asLong() + unit + ", found " + found);
        }
        return schema.has(most) && found > schema.get(most).asLong()
                ? Optional.of("at most " + schema.get(most).asLong() + unit + ", found " + found)
                : Optional.empty();
    }

    private static Optional<String> unless(boolean fits, String expected) {
        return fits ? Optional.empty() : Optional.of(expected);
    }
}
