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
import dev.holdpoint.core.text.Excerpt;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A YAML file of settings, one or more documents, read as strictly as the API server would: a field that no kind has, a
 * value of another type, a name twice are errors that say where. Aliases are refused, so that what people read is what
 * they sign.
 */
public final class SettingsFile {
    private static final String VERSION = Holdpoint.GROUP + "/" + Holdpoint.VERSION;

    /** In a class of its own, so that an apply pod, which reads only recorded settings, starts no YAML parser. */
    private static final class Metadata {
        static final FieldSchema SCHEMA =
                new FieldSchema(YamlDocuments.read("""
            type: object
            additionalProperties: {}
            properties:
              name: {type: string}
              namespace: {type: string}
              labels: {type: object, additionalProperties: {type: string}}
              annotations: {type: object, additionalProperties: {type: string}}
            """).orThrow().getFirst(), false);
    }

    private SettingsFile() {}

    /** The file is not what it should be; the message names file, line and field. */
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

        for (LocatedDocument document : valid(file, YamlDocuments.located(text))) {
            objects.add(object(file, document));
        }
        return objects;
    }

    private static HasMetadata object(String file, LocatedDocument document) throws Unreadable {
        if (!document.tree().path("apiVersion").asText().equals(VERSION)) {
            throw wrong(file, document, "apiVersion", "expected `apiVersion: " + VERSION + "`");
        }
        String kind = document.tree().path("kind").asText();
        HasMetadata object = blank(kind)
                .orElseThrow(() -> wrong(
                        file,
                        document,
                        "kind",
                        "'" + Excerpt.marked(kind, 80) + "' is no kind of settings; these are ApproverRoster,"
                                + " ChangeRepository, InfrastructureStack, ChangePolicy and DeletionGuard"))
                .filled(file, document);
        object.setMetadata(
                valid(file, document.field("metadata", Metadata.SCHEMA, CanonicalSettings.JSON, ObjectMeta.class)));
        if (object.getMetadata().getName() == null) {
            throw wrong(file, document, "metadata.name", "metadata.name is missing; for example `name: prod`");
        }
        return object;
    }

    /** An object that is not validated, because it was in force before. */
    static HasMetadata bare(SettingsDocument.Id id, JsonNode spec) throws Unreadable {
        try {
            HasMetadata object = blank(id.kind())
                    .orElseThrow(() -> new Unreadable("its kind is unknown"))
                    .filled(spec);
            object.setMetadata(new ObjectMeta());
            object.getMetadata().setName(id.name());
            return object;
        } catch (JsonProcessingException e) {
            throw new Unreadable(FieldProblem.unbound("spec", e).message());
        }
    }

    /** A new object, and the class of the spec that it still lacks. */
    private record Blank<S>(CustomResource<S, ?> object, Class<S> type) {
        HasMetadata filled(String file, LocatedDocument document) throws Unreadable {
            object.setSpec(
                    valid(file, document.spec(CrdSchema.of(object.getKind()).types(), CanonicalSettings.JSON, type)));
            return object;
        }

        HasMetadata filled(JsonNode spec) throws JsonProcessingException {
            object.setSpec(CanonicalSettings.JSON.treeToValue(spec, type));
            return object;
        }
    }

    private static Optional<Blank<?>> blank(String kind) {
        return switch (kind) {
            case "ApproverRoster" -> Optional.of(new Blank<>(new ApproverRoster(), RosterSpec.class));
            case "ChangeRepository" -> Optional.of(new Blank<>(new ChangeRepository(), RepositorySpec.class));
            case "InfrastructureStack" -> Optional.of(new Blank<>(new InfrastructureStack(), StackSpec.class));
            case "ChangePolicy" -> Optional.of(new Blank<>(new ChangePolicy(), PolicySpec.class));
            case "DeletionGuard" -> Optional.of(new Blank<>(new DeletionGuard(), GuardSpec.class));

            default -> Optional.empty();
        };
    }

    private static <T> T valid(String file, Parsed<T> parsed) throws Unreadable {
        return switch (parsed) {
            case Parsed.Ok<T>(var value) -> value;
            case Parsed.Bad<T>(var reason) -> throw new Unreadable(file + ", " + reason);
        };
    }

    private static Unreadable wrong(String file, LocatedDocument document, String field, String message) {
        return new Unreadable(file + ", " + document.explain(new FieldProblem(field, message)));
    }
}
