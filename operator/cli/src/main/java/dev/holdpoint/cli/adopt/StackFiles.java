package dev.holdpoint.cli.adopt;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.adopt.AdoptReport.Need;
import dev.holdpoint.cli.adopt.AdoptReport.Reason;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.settings.CrdSchema;
import dev.holdpoint.settings.TextEncoding;
import dev.holdpoint.settings.YamlDocuments;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Writes stacks into the output folder. A file that exists is never changed: people edit and sign them. */
final class StackFiles {

    private static final int MAX_BYTES = 4 << 20;

    private final Path folder;
    private final CrdSchema schema = CrdSchema.of("InfrastructureStack");

    StackFiles(Path folder) {
        this.folder = folder;
    }

    /** Why the API server would reject a stack. */
    Optional<String> problem(StackSpec spec) {
        return schema.problem(SettingsYaml.tree(spec));
    }

    /** The {@code path} of the stack that the folder already has under this name. */
    Optional<String> pathOf(String name) {
        return document(folder.resolve(name + ".yaml"))
                .map(stack -> stack.path("spec").path("path").asText());
    }

    /** The stacks in the folder, by name. A file that is no valid stack is left to the commands that use it. */
    Map<String, StackSpec> stacks() {
        Map<String, StackSpec> all = new TreeMap<>();
        for (File file : Objects.requireNonNullElse(
                folder.toFile().listFiles((in, name) -> name.endsWith(".yaml")), new File[0])) {
            document(file.toPath())
                    .filter(it -> it.path("kind").asText().equals("InfrastructureStack")
                            && it.at("/metadata/name").asText().matches("[a-z0-9-]{1,63}")
                            && schema.problem(it.path("spec")).isEmpty())
                    .ifPresent(it -> all.put(
                            it.at("/metadata/name").asText(),
                            Mappers.JSON.convertValue(it.path("spec"), StackSpec.class)));
        }
        return all;
    }

    private static Optional<JsonNode> document(Path file) {
        return existing(file)
                .flatMap(text -> YamlDocuments.read(text) instanceof Parsed.Ok<List<JsonNode>>(var objects)
                        ? objects.stream().findFirst()
                        : Optional.empty());
    }

    /** Writes NAME.yaml, or NAME.yaml.new if that exists with other content. Returns the file that has the draft. */
    String write(StackDraft draft) throws IOException {
        String text =
                text(draft, "Written by `holdpoint adopt`. Review it, then sign it with `holdpoint settings sign`.");
        return write(draft.name, text);
    }

    /** The same for a guard, which is written to a subfolder. */
    String write(GuardSpec guard) throws IOException {
        Files.createDirectories(folder.resolve("guards"));
        return write("guards/" + guard.stack, UnitGuard.text(guard));
    }

    private String write(String stem, String text) throws IOException {
        for (int attempt = 0; ; attempt++) {
            String name = stem + ".yaml" + (attempt == 0 ? "" : attempt == 1 ? ".new" : ".new" + attempt);
            try {
                Files.writeString(folder.resolve(name), text, StandardOpenOption.CREATE_NEW);
                return name;
            } catch (FileAlreadyExistsException e) {
                if (existing(folder.resolve(name)).equals(Optional.of(text))) {
                    return name;
                }
            }
        }
    }

    private static Optional<String> existing(Path file) {
        try {
            return Files.isRegularFile(file)
                            && Files.size(file) <= MAX_BYTES
                            && TextEncoding.decode(Files.readAllBytes(file)) instanceof Parsed.Ok<String>(var text)
                    ? Optional.of(text.replace("\r\n", "\n"))
                    : Optional.empty();
        } catch (IOException e) {
            // A file that cannot be read counts as different, and is kept.
            return Optional.empty();
        }
    }

    /** @param heading the first comment */
    static String text(StackDraft draft, String heading) {
        List<String> comments = new ArrayList<>(List.of(heading));
        for (Reason reason : draft.reasons) {
            comments.add("Unsupported (" + reason.rule() + "): " + reason.message());
        }
        for (Need need : draft.needs()) {
            comments.add("Needs " + need.kind().word() + " " + need.name() + ": " + need.hint());
        }
        if (draft.spec.stage == draft.guessedStage && draft.guessedStage != Stage.Production) {
            comments.add("The stage is " + draft.guessedStage
                    + ", judging by names. If this is production, set stage: Production.");
        }
        comments.addAll(draft.notes);
        return SettingsYaml.document(comments, "InfrastructureStack", draft.name, draft.spec);
    }
}
