package dev.holdpoint.cli.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.Holdpoint;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.settings.AddressPatterns;
import dev.holdpoint.settings.CrdSchema;
import dev.holdpoint.settings.WholeItems;
import dev.holdpoint.settings.WrongField;
import dev.holdpoint.settings.YamlDocuments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        List<JsonNode> objects;
        switch (YamlDocuments.read(yaml)) {
            case Parsed.Bad<List<JsonNode>>(var reason) -> {
                return new Parsed.Bad<>(reason);
            }
            case Parsed.Ok<List<JsonNode>>(var all) -> objects = all;
        }
        if (objects.stream().noneMatch(object -> is(object, kind))) {
            return new Parsed.Bad<>(
                    objects.isEmpty()
                            ? "the file is empty"
                            : "it contains no " + kind + " of " + VERSION + "; its first document has "
                                    + typeOf(objects.getFirst()));
        }
        List<SpecFile<T>> found = new ArrayList<>();
        for (int i = 0; i < objects.size(); i++) {
            JsonNode object = objects.get(i);
            String where = objects.size() == 1 ? "" : "document " + (i + 1) + ": ";
            if (is(object, kind)) {
                switch (one(object, kind, type)) {
                    case Parsed.Ok<SpecFile<T>>(var read) -> found.add(read);
                    case Parsed.Bad<SpecFile<T>>(var reason) -> {
                        return new Parsed.Bad<>(where + reason);
                    }
                }
            } else if (isMisspelt(object)) {
                return new Parsed.Bad<>(where + "unknown " + typeOf(object) + "; expected " + kind + " of " + VERSION);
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

    private static <T> Parsed<SpecFile<T>> one(JsonNode object, String kind, Class<T> type) {
        Optional<String> stray = YamlDocuments.strayField(object);
        if (stray.isPresent() || !object.path("spec").isObject()) {
            return new Parsed.Bad<>(stray.orElse("spec: expected fields"));
        }
        try {
            T spec = Mappers.JSON.treeToValue(object.path("spec"), type);
            return WholeItems.problem(spec)
                    .or(() -> CrdSchema.of(kind).problem(object.path("spec")))
                    .or(() -> AddressPatterns.problem(spec))
                    .<Parsed<SpecFile<T>>>map(Parsed.Bad::new)
                    .orElseGet(() -> new Parsed.Ok<>(new SpecFile<>(
                            object.path("metadata").path("namespace").asText(),
                            object.path("metadata").path("name").asText(),
                            spec)));
        } catch (JsonProcessingException e) {
            return new Parsed.Bad<>(WrongField.words("spec", e));
        }
    }
}
