package dev.holdpoint.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.stateimport.EngineCall;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.review.text.ImportCommandLine;
import dev.holdpoint.review.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads a stack's existing state in the user's checkout, as the command of {@link ImportCommandLine} would. */
record CheckoutStates(Path root, Map<String, String> environment) {
    StateFile read(StackSpec stack) {
        Optional<String> file = ImportCommandLine.file(stack);
        if (file.isPresent()) {
            return StateFile.read(resolve(file.get()).toString());
        }
        Path folder = resolve(Objects.requireNonNullElse(stack.path, ""));
        if (!Files.isDirectory(folder)) {
            throw UserError.badInput("there is no folder " + Sentences.visible(folder.toString())
                    + ". Go to the repository's root, or name it with --checkout.");
        }
        try {
            if (stack.terragrunt == null) {
                requireOwnBackend(stack, folder);
            }
            return StateFile.of(Sentences.visible(stack.existingState), pull(stack, folder));
        } catch (IOException e) {
            throw UserError.badInput("cannot pull the state in " + Sentences.visible(folder.toString()) + " ("
                    + e.getClass().getSimpleName() + "). Run `init` there.");
        }
    }

    private Path resolve(String path) {
        return root.toAbsolutePath()
                .resolve(LocalPaths.parse(path)
                        .orElseThrow(() -> UserError.badInput(Sentences.visible(path) + " is no path on this system.")))
                .normalize();
    }

    /** A folder that serves several environments is initialized for one of them, and an import cannot be undone. */
    private static void requireOwnBackend(StackSpec stack, Path folder) throws IOException {
        Path file = folder.resolve(".terraform/terraform.tfstate");
        if (!Files.exists(file)) {
            return;
        }
        JsonNode backend = Mappers.JSON.readTree(file.toFile()).path("backend");
        Map<String, String> settings = new HashMap<>();
        addSettings("", backend.path("config"), settings);
        Optional<String> other = RemoteStateAddress.of(
                        backend.path("type").asText(), settings, Objects.requireNonNullElse(stack.workspace, ""))
                .filter(address -> stack.existingState.startsWith(address.split(" ", 2)[0] + " "))
                .filter(address -> !address.equals(stack.existingState));
        if (other.isPresent()) {
            // The other address is not shown, because a URL can contain a password.
            throw UserError.badInput(
                    Sentences.visible(folder + " is initialized for another backend than " + stack.existingState)
                            + ". Run `init -reconfigure` there with this stack's backend settings.");
        }
    }

    private static void addSettings(String prefix, JsonNode config, Map<String, String> settings) {
        for (Map.Entry<String, JsonNode> setting : config.properties()) {
            if (setting.getValue().isTextual()) {
                settings.put(prefix + setting.getKey(), setting.getValue().asText());
            } else {
                addSettings(setting.getKey() + ".", setting.getValue(), settings);
            }
        }
    }

    private byte[] pull(StackSpec stack, Path folder) throws IOException {
        Programs programs = Programs.of(environment);
        String name = stack.terragrunt == null
                ? ImportCommandLine.engine(stack, it -> programs.find(it).isPresent())
                : "terragrunt";
        Path program = programs.find(name)
                .orElseThrow(() -> UserError.badInput(name + " must pull this state, and is not on the PATH."));
        EngineCall pull = EngineCall.run(
                List.of(program.toAbsolutePath().toString(), "state", "pull", "-no-color"),
                folder,
                environment,
                workspace(stack));
        if (pull.exit() != 0) {
            throw UserError.badInput("`" + name + " state pull` failed in " + Sentences.visible(folder.toString())
                    + ":\n" + pull.indentedErrors() + "Run `init` there, with credentials that can read the backend.");
        }
        return pull.output();
    }

    /** Overrides the workspace that was last selected in the folder. HCP Terraform has no default workspace. */
    private static Optional<String> workspace(StackSpec stack) {
        return stack.workspace == null && stack.existingState.matches("(remote|cloud)( .*)?")
                ? Optional.empty()
                : Optional.of(Objects.requireNonNullElse(stack.workspace, "default"));
    }
}
