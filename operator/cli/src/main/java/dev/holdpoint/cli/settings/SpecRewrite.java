package dev.holdpoint.cli.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.adopt.SettingsYaml;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsRevision;
import dev.holdpoint.settings.SignatureInsertion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Rewrites one document of a YAML file. Fields that stay the same keep their layout, and all comments stay. */
final class SpecRewrite {
    private SpecRewrite() {}

    /** The text with the spec and the signatures of {@code next}; empty if the spec is not written as indented lines. */
    static Optional<String> of(String text, int index, HasMetadata old, HasMetadata next) {
        JsonNode before = CanonicalSettings.fields(old).without("version");
        JsonNode after = CanonicalSettings.fields(next).without("version");
        SettingsDocument document = new CanonicalSettings().document(next);
        Optional<String> edited =
                SettingsRevision.revise(text, index, document.id().version());
        for (String name : Stream.concat(before.propertyStream(), after.propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .toList()) {
            edited = edited.flatMap(it -> field(it, index, name, before.path(name), after.path(name)));
        }
        for (String signature : document.signatures()) {
            edited = edited.flatMap(it -> SignatureInsertion.insert(it, index, signature.stripTrailing() + "\n"));
        }
        return edited;
    }

    private static Optional<String> field(String text, int index, String name, JsonNode old, JsonNode value) {
        if (old.equals(value)) {
            return Optional.of(text);
        }
        if (value.isMissingNode()) {
            return SettingsRevision.withoutField(text, index, name);
        }
        if (old.isArray()
                && value.valueStream()
                        .limit(old.size())
                        .toList()
                        .equals(old.valueStream().toList())) {
            return ListAppend.append(
                    text, index, name, value.valueStream().skip(old.size()).toList());
        }
        return SettingsRevision.withField(
                text,
                index,
                name,
                SettingsYaml.text(List.of(), Map.of(name, value)).substring(name.length() + 1));
    }
}
