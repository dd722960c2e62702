package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.stateimport.EngineCall;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.review.text.Sentences;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a backend with the user's own Terraform or OpenTofu and credentials. It works in an empty folder with the signed address,
 * because a clone may be initialized for another environment.
 */
record LocalEngine(EngineName preferred, Map<String, String> environment) {
    private static final String BY_HAND = "You can also pull the state yourself, and pass the file with --state.";

    /** For a printed command. */
    String name() {
        return names().stream().filter(it -> onPath(it).isPresent()).findFirst().orElse(names().getFirst());
    }

    /** Either engine can pull a state. */
    private List<String> names() {
        return preferred == EngineName.Terraform ? List.of("terraform", "tofu") : List.of("tofu", "terraform");
    }

    private Optional<Path> onPath(String name) {
        return Programs.of(environment).find(name);
    }

    BackendState pull(StateBackend backend) {
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            Files.writeString(folder.path().resolve("backend.tf.json"), backend.configuration());
            Files.createDirectory(folder.path().resolve("no-plugins"));
            // init sets the backend up, and then fails for want of the state's providers. A pull needs none.
            EngineCall init = run(
                    folder.path(),
                    backend,
                    "init",
                    "-no-color",
                    "-input=false",
                    "-lock=false",
                    "-plugin-dir=no-plugins");
            EngineCall pull = run(folder.path(), backend, "state", "pull", "-no-color");
            if (pull.exit() != 0) {
                boolean initialized = Files.exists(folder.path().resolve(".terraform/terraform.tfstate"));
                throw UserError.stalled(
                        name() + " cannot read " + Sentences.visible(backend.address()) + " with your credentials:\n"
                                + (initialized || init.exit() == 0 ? pull : init).indentedErrors()
                                + "Set the environment variables with which your pipeline reads it. " + BY_HAND);
            }
            Optional<StateHead> head = StateHead.read(pull.output());
            return new String(pull.output(), StandardCharsets.UTF_8).isBlank()
                            || head.filter(it -> !it.holdsManaged()).isPresent()
                    ? new BackendState(head.map(it -> new StateMark(it.lineage(), it.serial())), Optional.empty())
                    : BackendState.of(StateFile.of(Sentences.visible(backend.address()), pull.output()));
        } catch (IOException e) {
            throw UserError.stalled("cannot run " + name() + ": " + e.getMessage() + ". " + BY_HAND);
        }
    }

    private EngineCall run(Path folder, StateBackend backend, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(onPath(name())
                .orElseThrow(() -> UserError.stalled(
                        "neither terraform nor tofu is on the PATH; one of them must read the backend. " + BY_HAND))
                .toAbsolutePath()
                .toString()));
        command.addAll(List.of(arguments));
        return EngineCall.run(command, folder, environment, backend.selectedWorkspace());
    }
}
