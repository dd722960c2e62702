package dev.holdpoint.app.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.api.Holdpoint;
import dev.holdpoint.app.settings.KindSchema;
import dev.holdpoint.app.settings.WholeItems;
import dev.holdpoint.app.settings.WrongField;
import dev.holdpoint.core.approval.Parsed;

/**
 * One of our kinds as a file, exactly as in the cluster. Only the spec is bound: the Kubernetes classes would start slowly.
 *
 * @param namespace of the object; empty for cluster-scoped kinds
 * @param name of the object
 * @param spec what it says
 */
record SpecFile<T>(String namespace, String name, T spec) {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** Reads one object of a kind, or says what it is instead or which field is wrong. */
    static <T> Parsed<SpecFile<T>> read(String yaml, String kind, Class<T> type) {
        JsonNode object;
        try {
            object = YAML.readTree(yaml);
        } catch (MismatchedInputException e) {
            return new Parsed.Bad<>(
                    "line " + line(e) + ": another document follows; give each object in a file of its own");
        } catch (JsonProcessingException e) {
            return new Parsed.Bad<>(WrongField.words("line " + line(e), e));
        }
        String version = Holdpoint.GROUP + "/" + Holdpoint.VERSION;
        if (!object.path("kind").asText().equals(kind)
                || !object.path("apiVersion").asText().equals(version)) {
            return new Parsed.Bad<>("it holds no " + kind + " of " + version);
        }
        if (!object.path("spec").isObject()) {
            return new Parsed.Bad<>("spec: expected fields");
        }
        try {
            T spec = YAML.treeToValue(object.path("spec"), type);
            return WholeItems.problem(spec)
                    .or(() -> KindSchema.of(kind).problem(object.path("spec")))
                    .<Parsed<SpecFile<T>>>map(Parsed.Bad::new)
                    .orElseGet(() -> new Parsed.Ok<>(new SpecFile<>(
                            object.path("metadata").path("namespace").asText(),
                            object.path("metadata").path("name").asText(),
                            spec)));
        } catch (JsonProcessingException e) {
            return new Parsed.Bad<>(WrongField.words("spec", e));
        }
    }

    private static String line(JsonProcessingException problem) {
        return problem.getLocation() == null
                ? "?"
                : Integer.toString(problem.getLocation().getLineNr());
    }
}
