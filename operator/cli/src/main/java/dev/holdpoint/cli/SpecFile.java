package dev.holdpoint.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.Holdpoint;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.settings.CrdSchema;
import dev.holdpoint.settings.FieldProblem;
import dev.holdpoint.settings.LocatedDocument;
import dev.holdpoint.settings.YamlDocuments;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One Holdpoint object from a file. Only the spec is bound, because the Kubernetes classes are slow to load.
 *
 * @param namespace empty for cluster-scoped kinds
 */
public record SpecFile<T>(String namespace, String name, T spec) {
    private static final String VERSION = Holdpoint.GROUP + "/" + Holdpoint.VERSION;

    private static final Set<String> KINDS = Set.of(
            "ApproverRoster",
            "ChangeRepository",
            "InfrastructureStack",
            "ChangePolicy",
            "DeletionGuard",
            "InfrastructureChange");

    /** All objects of one kind in a file, at least one. Other kinds are skipped, unless they look like a misspelt one of ours. */
    static <T> Parsed<List<SpecFile<T>>> read(String yaml, String kind, Class<T> type) {
        return YamlDocuments.located(yaml).then(documents -> select(documents, kind, type));
    }

    private static <T> Parsed<List<SpecFile<T>>> select(List<LocatedDocument> documents, String kind, Class<T> type) {
        if (documents.stream().noneMatch(document -> is(document.tree(), kind))) {
            return new Parsed.Bad<>(
                    documents.isEmpty()
                            ? "the file is empty"
                            : "it contains no " + kind + " of " + VERSION + "; its first document has "
                                    + typeOf(documents.getFirst().tree()));
        }
        List<SpecFile<T>> found = new ArrayList<>();
        for (LocatedDocument document : documents) {
            JsonNode object = document.tree();
            if (is(object, kind)) {
                switch (document.spec(CrdSchema.of(kind).withLimits(), Mappers.JSON, type)) {
                    case Parsed.Ok<T>(var spec) ->
                        found.add(new SpecFile<>(
                                object.at("/metadata/namespace").asText(),
                                object.at("/metadata/name").asText(),
                                spec));
                    case Parsed.Bad<T>(var reason) -> {
                        return new Parsed.Bad<>(reason);
                    }
                }
            } else if (isMisspelt(object)) {
                return new Parsed.Bad<>(document.explain(new FieldProblem(
                        "kind", "unknown " + typeOf(object) + "; expected " + kind + " of " + VERSION)));
            }
        }
        return new Parsed.Ok<>(found);
    }

    private static String typeOf(JsonNode object) {
        return "kind '" + object.path("kind").asText() + "' of apiVersion '"
                + object.path("apiVersion").asText() + "'";
    }

    private static boolean is(JsonNode object, String kind) {
        return object.path("kind").asText().equals(kind)
                && object.path("apiVersion").asText().equals(VERSION);
    }

    private static boolean isMisspelt(JsonNode object) {
        String version = object.path("apiVersion").asText();
        return KINDS.contains(object.path("kind").asText())
                ? !version.equals(VERSION)
                : version.isEmpty() || version.startsWith(Holdpoint.GROUP);
    }
}
