package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An object with everything that its kind may have.
 *
 * @param optional what it may lack; nothing stands here before the field that it is in
 */
record Sample(ObjectNode object, List<JsonPointer> optional) {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Path CRDS = Path.of(System.getProperty("holdpoint.root", "../.."), "crds");

    /** Kinds of Kubernetes by plural, or by rule and plural. */
    private static final JsonNode BUILT_IN = resource("/objects.yaml");

    /** What Kubernetes writes into its own kinds even when nobody gave it. */
    private static final Set<String> ALWAYS = Set.of(
            "apiVersion",
            "clientConfig",
            "containers",
            "expression",
            "fieldPath",
            "group",
            "image",
            "key",
            "kind",
            "metadata",
            "mountPath",
            "name",
            "operator",
            "path",
            "roleRef",
            "rules",
            "signerName",
            "sources",
            "spec",
            "template",
            "type",
            "uid",
            "values",
            "verbs");

    /**
     * @param plural of the kind, without a subresource
     * @param variant which of their words the fields have that may hold one of several
     */
    static Sample of(String rule, String plural, int variant) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.set("metadata", BUILT_IN.get("metadata").deepCopy());
        Path crd = CRDS.resolve(plural + ".holdpoint.dev.yaml");
        if (Files.exists(crd)) {
            JsonNode schema = read(crd).at("/spec/versions/0/schema/openAPIV3Schema");
            object.setAll((ObjectNode) filled(schema, variant));
            return new Sample(
                    object,
                    Stream.concat(
                                    ofKubernetes(object.get("metadata"), JsonPointer.compile("/metadata")),
                                    ofSchema(schema, JsonPointer.empty()))
                            .toList());
        }
        JsonNode own = BUILT_IN.path(BUILT_IN.has(rule + " " + plural) ? rule + " " + plural : plural);
        if (own.isMissingNode()) {
            throw new IllegalStateException("objects.yaml has no " + plural + ", which rule " + rule + " looks at");
        }
        JsonNode whole = own.has("run")
                ? resource("/run-jobs/apply.yaml").at(own.get("run").asText())
                : own;
        whole.properties().forEach(field -> {
            if (field.getKey().equals("metadata")) {
                ((ObjectNode) object.get("metadata")).setAll((ObjectNode) field.getValue());
            } else {
                object.set(field.getKey(), field.getValue());
            }
        });
        return new Sample(object, ofKubernetes(object, JsonPointer.empty()).toList());
    }

    private static JsonNode filled(JsonNode schema, int variant) {
        if (schema.has("enum")) {
            return schema.get("enum").get(variant % schema.get("enum").size());
        }
        JsonNodeFactory make = JsonNodeFactory.instance;
        return switch (schema.path("type").asText()) {
            case "object" -> {
                ObjectNode object = make.objectNode();
                schema.path("properties")
                        .properties()
                        .forEach(field -> object.set(field.getKey(), filled(field.getValue(), variant)));
                if (schema.has("additionalProperties")) {
                    object.set("any", filled(schema.get("additionalProperties"), variant));
                }
                yield object;
            }
            case "array" -> make.arrayNode().add(filled(schema.get("items"), variant));
            case "integer", "number" -> make.numberNode(1L);
            case "boolean" -> make.booleanNode(true);
            default -> make.textNode("any");
        };
    }

    private static Stream<JsonPointer> ofSchema(JsonNode schema, JsonPointer at) {
        if (schema.has("items")) {
            return ofSchema(schema.get("items"), at.appendIndex(0));
        }
        List<String> required = new ArrayList<>();
        schema.path("required").forEach(name -> required.add(name.asText()));
        return schema.path("properties").properties().stream().flatMap(field -> {
            JsonPointer place = at.appendProperty(field.getKey());
            Stream<JsonPointer> below = ofSchema(field.getValue(), place);
            return required.contains(field.getKey()) ? below : Stream.concat(Stream.of(place), below);
        });
    }

    private static Stream<JsonPointer> ofKubernetes(JsonNode node, JsonPointer at) {
        if (node.isArray()) {
            return IntStream.range(0, node.size()).boxed().flatMap(i -> ofKubernetes(node.get(i), at.appendIndex(i)));
        }
        return node.properties().stream().flatMap(field -> {
            JsonPointer place = at.appendProperty(field.getKey());
            Stream<JsonPointer> below = ofKubernetes(field.getValue(), place);
            return ALWAYS.contains(field.getKey()) ? below : Stream.concat(Stream.of(place), below);
        });
    }

    private static JsonNode resource(String name) {
        try (InputStream text = Sample.class.getResourceAsStream(name)) {
            return YAML.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(name, e);
        }
    }

    private static JsonNode read(Path file) {
        try {
            return YAML.readTree(file.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }
}
