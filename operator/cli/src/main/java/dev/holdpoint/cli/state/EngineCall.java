package dev.holdpoint.cli.state;

import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.text.Sentences;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One call of the user's own engine. Its output comes through a pipe, so that a state is never on the disk. */
public record EngineCall(int exit, byte[] output, String errors) {

    public static EngineCall run(
            List<String> command, Path folder, Map<String, String> environment, Optional<String> workspace)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        Map<String, String> variables = builder.environment();
        variables.clear();
        variables.putAll(environment);
        // These could select another backend or workspace, or overwrite the user's own working directory.
        variables
                .keySet()
                .removeIf(name ->
                        name.startsWith("TF_CLI_ARGS") || name.equals("TF_DATA_DIR") || name.equals("TF_WORKSPACE"));
        workspace.ifPresent(name -> variables.put("TF_WORKSPACE", name));
        try (TemporaryFolder temporary = TemporaryFolder.create()) {
            Path errors = temporary.path().resolve("errors.txt");
            Process process = builder.redirectError(errors.toFile()).start();
            try {
                process.getOutputStream().close();
                byte[] output = process.getInputStream().readAllBytes();
                return new EngineCall(
                        process.waitFor(), output, new String(Files.readAllBytes(errors), StandardCharsets.UTF_8));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Unavailable("interrupted while " + command.getFirst() + " ran", e);
            } finally {
                process.destroy();
            }
        }
    }

    public String indentedErrors() {
        return errors.lines()
                .filter(line -> !line.isBlank())
                .map(line -> "  " + Sentences.visible(line) + "\n")
                .collect(Collectors.joining());
    }
}
