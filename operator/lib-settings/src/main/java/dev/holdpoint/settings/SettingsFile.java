package dev.holdpoint.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.Holdpoint;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SettingsDocument;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A YAML file of settings, one or more documents, read as strictly as the API server would: a field that no kind has, a
 * value of another type, a name twice are errors that say where. Aliases are refused, so that what people read is what
 * they sign.
 */
public final class SettingsFile {
    private SettingsFile() {}

    /** The file is not what it should be; the message names file, document and field. */
    public static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;

        Unreadable(String message) {
            super(message);
        }
    }

    /**
     * Reads all documents; empty ones do not count.
     *
     * @param file for messages
     */
    public static List<HasMetadata> read(String file, String text) throws Unreadable {
        List<HasMetadata> objects = new ArrayList<>();
        for (JsonNode document : documents(file, text)) {
            objects.add(object(file + ", document " + (objects.size() + 1), document));
        }
        return objects;
    }

    private static List<JsonNode> documents(String file, String text) throws Unreadable {
        return switch (YamlDocuments.read(text)) {
            case Parsed.Ok<List<JsonNode>>(var documents) -> documents;
            case Parsed.Bad<List<JsonNode>>(var reason) -> throw new Unreadable(file + ", " + reason);
        };
    }

    private static HasMetadata object(String where, JsonNode document) throws Unreadable {
        Optional<String> stray = YamlDocuments.strayField(document);
        if (stray.isPresent()) {
            throw new Unreadable(where + ": " + stray.get());
        }
        String version = Holdpoint.GROUP + "/" + Holdpoint.VERSION;
        if (!document.path("apiVersion").asText().equals(version)) {
            throw new Unreadable(where + ": apiVersion is " + version);
        }
        HasMetadata object = typed(where, document);
        Object spec = ((CustomResource<?, ?>) object).getSpec();
        Optional<String> problem = WholeItems.problem(spec).or(() -> AddressPatterns.problem(spec));
        if (problem.isPresent()) {
            throw new Unreadable(where + ": " + problem.get());
        }
        return object;
    }

    /** An object that is not validated, because it was in force before. */
    static HasMetadata bare(SettingsDocument.Id id, JsonNode spec) throws Unreadable {
        return typed(
                id.toString(),
                CanonicalSettings.JSON.valueToTree(
                        Map.of("kind", id.kind(), "metadata", Map.of("name", id.name()), "spec", spec)));
    }

    private static HasMetadata typed(String where, JsonNode document) throws Unreadable {
        String kind = document.path("kind").asText();
        return switch (kind) {
            case "ApproverRoster" -> filled(new ApproverRoster(), RosterSpec.class, where, document);
            case "ChangeRepository" -> filled(new ChangeRepository(), RepositorySpec.class, where, document);
            case "InfrastructureStack" -> filled(new InfrastructureStack(), StackSpec.class, where, document);
            case "ChangePolicy" -> filled(new ChangePolicy(), PolicySpec.class, where, document);
            case "DeletionGuard" -> filled(new DeletionGuard(), GuardSpec.class, where, document);
            default ->
                throw new Unreadable(where + ": '" + kind + "' is no kind of settings; these are ApproverRoster,"
                        + " ChangeRepository, InfrastructureStack, ChangePolicy and DeletionGuard");
        };
    }

    private static <S, T> CustomResource<S, T> filled(
            CustomResource<S, T> object, Class<S> spec, String where, JsonNode document) throws Unreadable {
        object.setMetadata(value(document.path("metadata"), ObjectMeta.class, where + ", metadata"));
        if (object.getMetadata().getName() == null) {
            throw new Unreadable(where + ": metadata.name is missing");
        }
        object.setSpec(value(document.path("spec"), spec, where + ", spec"));
        return object;
    }

    private static <T> T value(JsonNode node, Class<T> type, String where) throws Unreadable {
        if (!node.isObject()) {
            throw new Unreadable(where + ": expected fields");
        }
        try {
            return CanonicalSettings.JSON.treeToValue(node, type);
        } catch (JsonProcessingException e) {
            throw new Unreadable(WrongField.words(where, e));
        }
    }
}
