package dev.holdpoint.settings.edit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.CrdSchema;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.settings.YamlDocuments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes other versions of its documents into the text of a settings file. */
public final class SettingsRewrite {
    private static final CanonicalSettings TEXTS = new CanonicalSettings();
    private static final JsonMapper JSON = new JsonMapper();

    private SettingsRewrite() {}

    /**
     * Returns a text with exactly these specs and signatures.
     *
     * @param next by their index in the file, from 0
     */
    public static Parsed<String> of(String text, Map<Integer, SettingsDocument> next) {
        List<HasMetadata> old;
        try {
            old = SettingsFile.read("the file", text);
        } catch (SettingsFile.Unreadable e) {
            return new Parsed.Bad<>(e.getMessage());
        }
        List<JsonNode> written = YamlDocuments.read(text).orThrow();
        List<JsonNode> wanted = new ArrayList<>(written);
        next.forEach((index, document) -> {
            ObjectNode object = written.get(index).deepCopy();
            object.set("spec", spec(object.get("spec"), old.get(index), document));
            wanted.set(index, object);
        });
        return (wanted.equals(written) ? Optional.of(text) : YamlEditor.edit(text, wanted))
                .<Parsed<String>>map(Parsed.Ok::new)
                .orElse(new Parsed.Bad<>("its YAML cannot be edited; write it without tags, anchors and `?` keys"));
    }

    private static ObjectNode spec(JsonNode written, HasMetadata old, SettingsDocument next) {
        ObjectNode before = CanonicalSettings.fields(old);
        ObjectNode after = CanonicalSettings.fields(TEXTS.object(next));
        ObjectNode spec = after.objectNode();
        next.signatures().forEach(it -> spec.withArrayProperty("signatures").add(it));
        spec.setAll(withSmallNumbers(after));
        // A field that means the same stays as it is written, for example with a null in it. Only its times are
        // rewritten, so that kubectl can apply the file.
        CrdSchema.of(old.getKind())
                .withSignedTimes(written)
                .propertyStream()
                .filter(it -> !it.getKey().equals("signatures")
                        && before.path(it.getKey()).equals(after.path(it.getKey())))
                .forEach(it -> spec.set(it.getKey(), it.getValue()));
        return spec;
    }

    /** A parser gives an int where a spec has a long, and Jackson takes the two as different. */
    private static ObjectNode withSmallNumbers(ObjectNode spec) {
        try {
            return (ObjectNode) JSON.readTree(spec.toString());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
