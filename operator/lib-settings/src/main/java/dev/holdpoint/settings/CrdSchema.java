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
import java.util.concurrent.ConcurrentHashMap;

/** The schema of a kind's spec, from the same CRD that the API server has. */
public final class CrdSchema {
    private static final Map<String, CrdSchema> LOADED = new ConcurrentHashMap<>();

    private final JsonNode spec;

    private CrdSchema(JsonNode spec) {
        this.spec = spec;
    }

    /** @param kind one of ours, as {@code ChangePolicy} */
    public static CrdSchema of(String kind) {
        return LOADED.computeIfAbsent(kind, CrdSchema::load);
    }

    private static CrdSchema load(String kind) {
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

    /** Checks all that the API server would, except for missing fields: a local check needs no version or signatures. */
    public FieldSchema withLimits() {
        return new FieldSchema(spec, true);
    }

    /** Checks only the names and types of fields. */
    FieldSchema types() {
        return new FieldSchema(spec, false);
    }

    /** A copy of a spec that {@link SettingsFile} has accepted, with its times as they are signed. */
    public JsonNode withSignedTimes(JsonNode written) {
        JsonNode copy = written.deepCopy();
        TimeFields.normalize(spec, copy, "spec").ifPresent(problem -> {
            throw new IllegalArgumentException(problem.message());
        });
        return copy;
    }

    /** The first wrong field, with what is expected there. */
    public Optional<String> problem(JsonNode value) {
        return withLimits().problem(value, "spec").map(FieldProblem::message);
    }

    /** The first required field that is missing. */
    public Optional<String> missing(JsonNode value) {
        return missing(spec, value, "spec").map(FieldProblem::message);
    }

    private static Optional<FieldProblem> missing(JsonNode schema, JsonNode value, String at) {
        return FieldSchema.missing(schema, value, at)
                .or(() -> value.properties().stream()
                        .flatMap(field -> missing(
                                schema.path("properties").path(field.getKey()),
                                field.getValue(),
                                at + "." + field.getKey())
                                .stream())
                        .findFirst());
    }
}
