package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crdv2.generator.CRDGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Generates the CRDs from the Java kinds and adds what the generator has no annotation for. */
final class CrdDocuments {
    private static final List<Class<? extends io.fabric8.kubernetes.client.CustomResource<?, ?>>> KINDS = List.of(
            InfrastructureChange.class,
            InfrastructureStack.class,
            ChangeRepository.class,
            ChangePolicy.class,
            ApproverRoster.class,
            DeletionGuard.class,
            StackState.class,
            InfrastructurePlan.class,
            BreakGlass.class,
            StackInventory.class);

    private static final ObjectMapper YAML = new ObjectMapper(YAMLFactory.builder()
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .build());

    private CrdDocuments() {}

    /** File name to YAML text, for every kind. */
    static SortedMap<String, String> generate(Path scratch) throws IOException {
        Files.createDirectories(scratch);
        var generator = new CRDGenerator().inOutputDir(scratch.toFile());
        KINDS.forEach(generator::customResourceClasses);
        generator.detailedGenerate();
        SortedMap<String, String> documents = new TreeMap<>();
        try (Stream<Path> files = Files.list(scratch)) {
            for (Path file : files.filter(f -> f.toString().endsWith("-v1.yml")).toList()) {
                ObjectNode crd = YAML.readValue(file.toFile(), ObjectNode.class);
                finish(crd);
                orderColumns(crd);
                String name = crd.at("/metadata/name").asText() + ".yaml";
                documents.put(name, header(YAML.writeValueAsString(crd)));
            }
        }
        return documents;
    }

    private static String header(String yaml) {
        return "# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write\n"
                + yaml;
    }

    private static void finish(ObjectNode crd) {
        ((ObjectNode) crd.at("/metadata")).putObject("labels").put("app.kubernetes.io/part-of", "holdpoint");
        ObjectNode root = (ObjectNode) crd.at("/spec/versions/0/schema/openAPIV3Schema");
        describe(root, kind(crd));
        markLists(root);
        ObjectNode spec = (ObjectNode) root.at("/properties/spec");
        if (spec.path("properties").has("signatures")) {
            versionRule(spec);
        }
        forbid(root);
        requireSpec(root);
    }

    /** Spec and status are inherited, so they cannot be annotated. */
    private static void describe(ObjectNode root, Class<?> type) {
        String kind = type.getSimpleName();
        // The key's position in the file must not depend on the generator's version.
        root.remove("description");
        root.put("description", type.getAnnotation(JsonClassDescription.class).value());
        property(root, "spec").put("description", "The definition of this " + kind + ".");
        ObjectNode status = property(root, "status");
        status.put(
                "description",
                status.has("properties")
                        ? "The observed state of this " + kind + ". Written by Holdpoint."
                        : "Not used.");
    }

    /** What a rule of ours denies is forbidden, and not a typing error in somebody's YAML. */
    private static void forbid(ObjectNode schema) {
        for (JsonNode rule : schema.path("x-kubernetes-validations")) {
            if (rule.path("message").asText().startsWith("holdpoint/")) {
                ((ObjectNode) rule).put("reason", "FieldValueForbidden");
            }
        }
        schema.path("properties").forEach(child -> forbid((ObjectNode) child));
        if (schema.path("items") instanceof ObjectNode items) {
            forbid(items);
        }
    }

    /** The generator sorts columns by their paths; a reader wants them as the kind's author wrote them. */
    private static void orderColumns(ObjectNode crd) {
        ObjectNode version = (ObjectNode) crd.at("/spec/versions/0");
        JsonNode sorted = version.path("additionalPrinterColumns");
        Class<?> kind = kind(crd);
        ArrayNode ordered = YAML.createArrayNode();
        for (AdditionalPrinterColumn column : kind.getAnnotationsByType(AdditionalPrinterColumn.class)) {
            sorted.forEach(it -> {
                if (it.path("name").asText().equals(column.name())) {
                    ordered.add(it);
                }
            });
        }
        if (ordered.size() != sorted.size()) {
            throw new IllegalStateException(kind + " has " + sorted.size() + " columns, ordered " + ordered.size());
        }
        // The API server drops a priority of 0, and Argo CD would report the difference forever.
        ordered.valueStream()
                .filter(column -> column.path("priority").asInt() == 0)
                .forEach(column -> ((ObjectNode) column).remove("priority"));
        if (!ordered.isEmpty()) {
            version.set("additionalPrinterColumns", ordered);
        }
    }

    private static Class<?> kind(ObjectNode crd) {
        String name = crd.at("/spec/names/kind").asText();
        return KINDS.stream()
                .filter(it -> it.getSimpleName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** A kind without its spec means nothing. */
    private static void requireSpec(ObjectNode root) {
        ArrayNode required = root.withArray("required");
        boolean there = false;
        for (JsonNode r : required) {
            there |= r.asText().equals("spec");
        }
        if (!there) {
            required.add("spec");
        }
    }

    /** Conditions merge by type, so that two writers do not overwrite each other's. */
    private static void markLists(ObjectNode schema) {
        JsonNode properties = schema.path("properties");
        properties.properties().forEach(entry -> {
            ObjectNode child = (ObjectNode) entry.getValue();
            if (entry.getKey().equals("conditions")) {
                child.put("x-kubernetes-list-type", "map");
                child.putArray("x-kubernetes-list-map-keys").add("type");
                completeCondition((ObjectNode) child.path("items"));
            } else if (child.path("items") instanceof ObjectNode items) {
                child.put("x-kubernetes-list-type", "atomic");
                markLists(items);
            } else {
                markLists(child);
            }
        });
    }

    /** Adds descriptions and the bounds that metav1.Condition documents; fabric8's model class carries neither. */
    private static void completeCondition(ObjectNode condition) {
        describeText(condition, "lastTransitionTime", 40, "When the status last changed, in RFC 3339 format.");
        describeText(condition, "message", 32768, "An explanation of the status, for people.");
        describeText(condition, "reason", 1024, "The cause of the status, as an identifier for programs.");
        describeText(condition, "status", 7, "True, False or Unknown.");
        describeText(condition, "type", 316, "The name of the condition, unique in this list.");
        property(condition, "observedGeneration")
                .put("description", "The metadata.generation for which the condition was set.");
        condition.putArray("required").add("type").add("status");
    }

    private static void describeText(ObjectNode parent, String name, int maxLength, String description) {
        property(parent, name).put("maxLength", maxLength).put("description", description);
    }

    private static ObjectNode property(ObjectNode parent, String name) {
        return (ObjectNode) parent.at("/properties/" + name);
    }

    /** S1: whenever anything but the signatures changes, the version rises by exactly one. */
    private static void versionRule(ObjectNode spec) {
        List<String> same = new ArrayList<>();
        List<String> required = new ArrayList<>();
        spec.path("required").forEach(r -> required.add(r.asText()));
        spec.path("properties").fieldNames().forEachRemaining(name -> {
            if (name.equals("version") || name.equals("signatures")) {
                return;
            }
            if (required.contains(name)) {
                same.add("self." + name + " == oldSelf." + name);
            } else {
                same.add("has(self." + name + ") == has(oldSelf." + name + ") && (!has(self." + name + ") || self."
                        + name + " == oldSelf." + name + ")");
            }
        });
        ObjectNode rule = spec.withArray("x-kubernetes-validations").addObject();
        rule.put(
                "rule",
                "self.version == oldSelf.version + 1 || (self.version == oldSelf.version && "
                        + String.join(" && ", same) + ")");
        rule.put(
                "message",
                "holdpoint/S1: raise spec.version by one with every edit; within a version only signatures may change");
    }
}
