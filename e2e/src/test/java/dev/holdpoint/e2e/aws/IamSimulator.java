package dev.holdpoint.e2e.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.holdpoint.e2e.cluster.NpmPackages;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Judges requests with {@code @cloud-copilot/iam-simulate}. That package is AGPL, so it runs in a process of its own. */
public final class IamSimulator implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final Process process;
    private final Writer questions;
    private final BufferedReader answers;

    public IamSimulator() throws IOException {
        process = new ProcessBuilder(command())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        questions = process.outputWriter(StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Starts a process that answers each line with one; {@code simulate.js} has the format. It ends with its input. */
    public static List<String> command() {
        Path project = Path.of(System.getProperty("holdpoint.root"), "e2e/src/test/resources/iam-simulator");
        NpmPackages npm = NpmPackages.install(project);
        return List.of(
                npm.node().toString(),
                project.resolve("simulate.js").toString(),
                npm.modules().toString());
    }

    /** @param simulation the package's {@code Simulation}; an invalid policy or request is an error, and not a denial */
    public boolean allows(JsonNode simulation) {
        try {
            questions.write(simulation + "\n");
            questions.flush();
            JsonNode answer = JSON.readTree(Objects.requireNonNull(answers.readLine(), "the simulator has ended"));
            if (answer.has("error")) {
                throw new IllegalArgumentException(answer + " for " + simulation.path("request"));
            }
            return answer.path("decision").asText().equals("Allowed");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
    }
}
