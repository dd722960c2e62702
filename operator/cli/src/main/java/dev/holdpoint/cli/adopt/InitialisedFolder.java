package dev.holdpoint.cli.adopt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Takes the selected workspace and the backend's address from the {@code .terraform} folder that {@code terraform init} left. */
record InitialisedFolder(RepositoryIndex index, StackDraft draft) {

    private static final String WORKSPACE = ".terraform/environment";
    private static final String BACKEND = ".terraform/terraform.tfstate";

    void take(Body root) {
        if (draft.deployment.workspace.isEmpty()) {
            text(WORKSPACE)
                    .map(String::strip)
                    .filter(name -> !name.isEmpty() && !name.equals("default"))
                    .ifPresent(this::workspace);
        }
        Blocks.backend(root)
                .filter(any -> draft.deployment.backendConfig.isEmpty())
                .ifPresent(block -> text(BACKEND).ifPresent(text -> backend(block, text)));
    }

    private void workspace(String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            unusable(WORKSPACE);
            return;
        }
        draft.deployment.workspace = Optional.of(name);
        draft.notes.add("The workspace is " + name + ", which this checkout has selected (" + WORKSPACE
                + "). Copy the stack for each other workspace.");
    }

    /** The file also has the credentials that {@code init} was given, so only the arguments of the address are read. */
    private void backend(Block written, String text) {
        Map<String, String> settings = new TreeMap<>();
        try {
            JsonNode backend = Mappers.JSON.readTree(text).path("backend");
            if (backend.path("type").asText().equals(written.label(0))) {
                backend.path("config")
                        .propertyStream()
                        .filter(it -> Blocks.value(written, it.getKey()).isEmpty()
                                && written.body().blocks(it.getKey()).isEmpty())
                        .forEach(it -> flatten(it.getKey(), it.getValue(), settings));
            }
        } catch (JsonProcessingException e) {
            unusable(BACKEND);
        }
        settings.entrySet()
                .removeIf(it -> !ObservedBackend.isAddress(written.label(0), it.getKey())
                        || it.getValue().contains("?")
                        || !it.getValue().equals(SecretHints.withoutCredentials(it.getValue())));
        settings.forEach((name, value) -> draft.deployment.backendConfig.add(name + "=" + value));
        if (!settings.isEmpty()) {
            draft.notes.add("The backend's " + String.join(", ", draft.deployment.backendConfig)
                    + " is taken from this checkout (" + BACKEND + ").");
        }
    }

    private static void flatten(String name, JsonNode value, Map<String, String> into) {
        value.properties().forEach(it -> flatten(name + "." + it.getKey(), it.getValue(), into));
        if (!value.isNull() && !value.asText().isEmpty()) {
            into.put(name, value.asText());
        }
    }

    private Optional<String> text(String name) {
        return index.untrackedFile(RepoPaths.child(draft.spec.path, name)).flatMap(file -> {
            try (InputStream in = Files.newInputStream(file)) {
                return Optional.of(new String(in.readNBytes(Tree.MAX_FILE), StandardCharsets.UTF_8));
            } catch (IOException e) {
                unusable(name);
                return Optional.empty();
            }
        });
    }

    private void unusable(String name) {
        draft.notes.add(
                name
                        + " cannot be read, so it was not used. Run `terraform init` again, or check the stack's workspace and state.");
    }
}
