package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.Holdpoint;
import java.util.List;
import java.util.Optional;

/**
 * One of Holdpoint's admission policies, bindings or CRDs, reduced to the fields that affect requests.
 *
 * @param object its name in the API; a policy and its binding share it
 * @param name for display, unique among all of them
 * @param says its content, without defaults that the API server adds and without printer columns
 */
record RuleObject(String object, String name, JsonNode says) {
    private static final List<String> OF_A_KIND = List.of("scope", "conversion");
    private static final List<String> OF_A_VERSION = List.of("name", "served", "storage", "schema", "subresources");

    /** Empty for what is no rule of ours, or a file of the API server, which no request changes. */
    static Optional<RuleObject> of(JsonNode object) {
        String name = object.at("/metadata/name").asText();
        JsonNode spec = object.path("spec");
        boolean ours = name.startsWith("holdpoint-") && !name.endsWith(".static.k8s.io");
        return switch (object.path("kind").asText()) {
            case "ValidatingAdmissionPolicy" -> ours ? Optional.of(new RuleObject(name, name, spec)) : Optional.empty();
            case "ValidatingAdmissionPolicyBinding" ->
                ours ? Optional.of(new RuleObject(name, "the binding of " + name, spec)) : Optional.empty();
            case "CustomResourceDefinition" ->
                name.endsWith("." + Holdpoint.GROUP)
                        ? Optional.of(new RuleObject(name, "the kind " + name, kind(spec)))
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static ObjectNode kind(JsonNode spec) {
        ObjectNode kind = only(spec, OF_A_KIND);
        // None is what the API server writes where nothing was said.
        if (kind.at("/conversion/strategy").asText().equals("None")) {
            kind.remove("conversion");
        }
        ArrayNode versions = kind.putArray("versions");
        spec.path("versions").forEach(version -> versions.add(only(version, OF_A_VERSION)));
        return kind;
    }

    private static ObjectNode only(JsonNode node, List<String> fields) {
        ObjectNode picked = JsonNodeFactory.instance.objectNode();
        fields.stream().filter(node::has).forEach(field -> picked.set(field, node.get(field)));
        return picked;
    }
}
