package dev.holdpoint.settings;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.text.Excerpt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One object of a YAML file, which can report a mistake with its line.
 *
 * @param text the whole file, which is read again only to find a line
 * @param index of the YAML document, from 0
 * @param root the object's place in a {@code kind: List}, as {@code items[2]}; otherwise empty
 */
public record LocatedDocument(JsonNode tree, String text, int index, String root) {
    private static final Set<String> TOP = Set.of("apiVersion", "kind", "metadata", "spec", "status");

    /**
     * The spec of one of Holdpoint's kinds with its times as the CRD stores them, or its first mistake.
     *
     * @param schema of the spec
     */
    public <T> Parsed<T> spec(FieldSchema schema, ObjectMapper mapper, Class<T> type) {
        JsonNode value = tree.path("spec").deepCopy();
        return strayField()
                .or(() -> schema.normalizeTimes(value, "spec"))
                .<Parsed<T>>map(this::refuse)
                .orElseGet(() -> bind("spec", value, schema, mapper, type))
                .then(spec -> AddressPatterns.unmatchable(spec)
                        .<Parsed<T>>map(this::refuse)
                        .orElseGet(() -> new Parsed.Ok<>(spec)));
    }

    /** Usually a field of {@code spec} that lost its indent. */
    private Optional<FieldProblem> strayField() {
        return tree.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !TOP.contains(name))
                .findFirst()
                .map(name -> new FieldProblem(
                        name,
                        "unknown field " + Excerpt.marked(name, 160)
                                + "; expected apiVersion, kind, metadata or spec. If it belongs to spec, indent it"));
    }

    <T> Parsed<T> field(String name, FieldSchema schema, ObjectMapper mapper, Class<T> type) {
        return bind(name, tree.path(name), schema, mapper, type);
    }

    private <T> Parsed<T> bind(String name, JsonNode value, FieldSchema schema, ObjectMapper mapper, Class<T> type) {
        Optional<FieldProblem> problem = schema.problem(value, name);
        try {
            return problem.isPresent() ? refuse(problem.get()) : new Parsed.Ok<>(mapper.treeToValue(value, type));
        } catch (JsonProcessingException e) {
            return refuse(FieldProblem.unbound(name, e));
        }
    }

    private <T> Parsed<T> refuse(FieldProblem problem) {
        return new Parsed.Bad<>(explain(problem));
    }

    /** The message with its line. A missing field has the line of the object that lacks it. */
    public String explain(FieldProblem problem) {
        try (JsonParser parser = YamlDocuments.parser(text)) {
            parser.nextToken();
            for (int i = 0; i < index; i++) {
                parser.skipChildren().nextToken();
            }
            int start = parser.currentTokenLocation().getLineNr();
            return "line " + line(parser, "", FieldProblem.child(root, problem.field()), start) + ": "
                    + problem.message();
        } catch (IOException e) {
            throw new UncheckedIOException("a text that was read before cannot be read", e);
        }
    }

    /** Descends towards a field, from the value at which the parser is. */
    private static int line(JsonParser parser, String at, String field, int reached) throws IOException {
        if (!parser.currentToken().isStructStart()) {
            return reached;
        }
        for (int i = 0; !parser.nextToken().isStructEnd(); i++) {
            int line = parser.currentTokenLocation().getLineNr();
            String next = at + "[" + i + "]";
            if (parser.currentToken() == JsonToken.FIELD_NAME) {
                next = FieldProblem.child(at, parser.currentName());
                parser.nextToken();
            }
            if (field.equals(next)) {
                return line;
            }
            if (field.startsWith(next + ".") || field.startsWith(next + "[")) {
                return line(parser, next, field, line);
            }
            parser.skipChildren();
        }
        return reached;
    }
}
