package dev.holdpoint.devtools.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The demo's settings as signed documents. What is in the cluster already with the same text stays; another text gets
 * the next version and new signatures, as a person would do it.
 */
public final class DemoSettings {
    /** In this order: nothing comes into force before what it rests on. */
    private static final List<Kind> KINDS = List.of(
            new Kind("10-roster.yaml", ApproverRoster.class, "approverroster"),
            new Kind("20-repository.yaml", ChangeRepository.class, "changerepository"),
            new Kind("30-policy.yaml", ChangePolicy.class, "changepolicy"),
            new Kind("40-stack.yaml", InfrastructureStack.class, "infrastructurestack"),
            new Kind("50-guard.yaml", DeletionGuard.class, "deletionguard"));

    private final CanonicalSettings texts = new CanonicalSettings();
    private final Kubectl installer;
    private final Path people;
    private final Map<String, String> values;
    private final List<String> templates;

    /**
     * @param people folder with the people's keys
     * @param values for the placeholders of the settings files, each as YAML
     * @param templates one YAML document each, the roster first
     */
    DemoSettings(Kubectl installer, Path people, Map<String, String> values, List<String> templates) {
        this.templates = List.copyOf(templates);
        this.installer = installer;
        this.people = people;
        this.values = Map.copyOf(values);
    }

    private record Kind(String file, Class<? extends CustomResource<?, ?>> type, String resource) {}

    /** Fingerprint of the first roster: what an installation pins. */
    Sha256 rosterFingerprint() {
        return texts.document(read(templates.getFirst())).fingerprint();
    }

    void apply() {
        JsonNode there = there();
        List<String> fresh = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        for (String template : templates) {
            Kind kind = kind(template);
            Optional<CustomResource<?, ?>> wanted = changed(kind, read(template), there);
            wanted.ifPresent(object ->
                    (existing(kind, object, there).isPresent() ? changed : fresh).add(Serialization.asYaml(object)));
        }
        // People signed the whole of it: a field that somebody else has set meanwhile would make another text of it.
        if (!changed.isEmpty()) {
            installer.replaceText(String.join("\n---\n", changed));
        }
        if (!fresh.isEmpty()) {
            installer.applyText(String.join("\n---\n", fresh));
        }
    }

    /** What must be written; empty when the cluster has it already. */
    private Optional<CustomResource<?, ?>> changed(Kind kind, CustomResource<?, ?> wanted, JsonNode items) {
        Optional<CustomResource<?, ?>> there = existing(kind, wanted, items);
        if (there.isPresent()) {
            SettingsDocument old = texts.document(there.get());
            setVersion(wanted, old.id().version());
            if (texts.document(wanted).fingerprint().equals(old.fingerprint())) {
                return Optional.empty();
            }
            setVersion(wanted, old.id().version() + 1);
        }
        sign(wanted, there.isEmpty() && kind.type() == ApproverRoster.class);
        return Optional.of(wanted);
    }

    /** The first roster is signed by all its members who have a key; everything else by as many as the evaluation profile asks. */
    private void sign(CustomResource<?, ?> object, boolean genesis) {
        byte[] canonical = texts.document(object).canonical();
        List<String> signatures = new ArrayList<>();
        List<String> signers = genesis && object instanceof ApproverRoster roster
                ? roster.getSpec().people.stream()
                        .filter(person -> person.keys != null)
                        .map(person -> person.name)
                        .toList()
                : List.of("ada");
        for (String name : signers) {
            signatures.add(signature(DemoPerson.in(people, name), canonical));
        }
        set(object, "signatures", signatures);
    }

    private static String signature(DemoPerson person, byte[] canonical) {
        try {
            Path file = Files.createTempFile("holdpoint-settings", ".json");
            try {
                Files.write(file, canonical);
                return person.sign(SettingsDocument.NAMESPACE, file);
            } finally {
                Files.deleteIfExists(file);
                Files.deleteIfExists(Path.of(file + ".sig"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot sign settings", e);
        }
    }

    private static void setVersion(CustomResource<?, ?> object, long version) {
        set(object, "version", version);
    }

    /** All specs have their fields in public. */
    private static void set(CustomResource<?, ?> object, String field, Object value) {
        try {
            object.getSpec().getClass().getField(field).set(object.getSpec(), value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(object.getKind() + " has no field spec." + field, e);
        }
    }

    /** All settings that the cluster has, of every kind. */
    private JsonNode there() {
        String kinds = String.join(",", KINDS.stream().map(Kind::resource).toList());
        try {
            return new ObjectMapper()
                    .readTree(installer.run("get", kinds, "-o", "json"))
                    .path("items");
        } catch (IOException e) {
            throw new UncheckedIOException("kubectl printed no JSON", e);
        }
    }

    private static Optional<CustomResource<?, ?>> existing(Kind kind, CustomResource<?, ?> wanted, JsonNode items) {
        for (JsonNode item : items) {
            if (item.path("kind").asText().equals(wanted.getKind())
                    && item.at("/metadata/name")
                            .asText()
                            .equals(wanted.getMetadata().getName())) {
                return Optional.of(Serialization.unmarshal(item.toString(), kind.type()));
            }
        }
        return Optional.empty();
    }

    /** @param estate folder of the resources with settings that go before the usual ones */
    static List<String> bundled(String estate) {
        return KINDS.stream()
                .map(kind -> resource(estate + "/settings/" + kind.file())
                        .or(() -> resource("/demo/settings/" + kind.file()))
                        .orElseThrow(() -> new IllegalStateException(kind.file() + " is part of this jar")))
                .toList();
    }

    private static Kind kind(String template) {
        return KINDS.stream()
                .filter(kind -> template.contains("\nkind: " + kind.type().getSimpleName() + "\n"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("not a settings document: " + template));
    }

    private CustomResource<?, ?> read(String template) {
        String text = template;
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace("${" + value.getKey() + "}", value.getValue());
        }
        return Serialization.unmarshal(text, kind(template).type());
    }

    private static Optional<String> resource(String name) {
        try (InputStream in = DemoSettings.class.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A text as one YAML scalar, whatever is in it. */
    public static String scalar(String text) {
        try {
            return new ObjectMapper().writeValueAsString(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String scalar(Path file) {
        return scalar(TextFile.readIfThere(file).orElseThrow());
    }
}
