package dev.holdpoint.cli.stateimport;

import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.review.text.Sentences;
import java.io.IOException;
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
        ProgramCall engine = new ProgramCall(command).in(folder).withOnly(environment);
        Map<String, String> variables = engine.environment();
        // These could select another backend or workspace, or overwrite the user's own working directory.
        variables
                .keySet()
                .removeIf(name ->
                        name.startsWith("TF_CLI_ARGS") || name.equals("TF_DATA_DIR") || name.equals("TF_WORKSPACE"));
        workspace.ifPresent(name -> variables.put("TF_WORKSPACE", name));
        ProgramCall.Result result = engine.run();
        return new EngineCall(result.exit(), result.bytes(), result.errors());
    }

    public String indentedErrors() {
        return errors.lines()
                .filter(line -> !line.isBlank())
                .map(line -> "  " + Sentences.visible(line) + "\n")
                .collect(Collectors.joining());
    }
}
