package dev.holdpoint.e2e.dist;

import static dev.holdpoint.e2e.dist.TestArchive.CORPUS;
import static dev.holdpoint.e2e.dist.TestArchive.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the step of the GitHub Action with the variables of a runner, against a release in a local folder. */
class CheckActionTest {
    private static final Path ACTION = ROOT.resolve(".github/actions/check");
    private static final String REFUSED = CORPUS.resolve("03-destroy-all.json").toString();

    @TempDir
    private static Path runner;

    @TempDir
    private Path workspace;

    /** Lays the files out as GitHub serves those of a release. */
    @BeforeAll
    static void publish() throws IOException {
        TestArchive archive = TestArchive.get();
        Path folder = Files.createDirectories(runner.resolve("server/acme/holdpoint/releases/download/v" + version()));
        Files.createSymbolicLink(folder.resolve(archive.file().getFileName()), archive.file());
        TextFile.write(
                folder.resolve("SHA256SUMS"),
                Digest.of(archive.file()) + "  " + archive.file().getFileName() + "\n");
    }

    private static String version() {
        return TestArchive.get().release().version();
    }

    private Command.Result step(Map<String, String> with) throws IOException {
        JsonNode action = new YAMLMapper().readTree(ACTION.resolve("action.yml").toFile());
        Map<String, String> expressions = new HashMap<>(Map.of("${{ github.action_repository }}", "acme/holdpoint"));
        action.path("inputs")
                .forEachEntry((name, input) -> expressions.put(
                        "${{ inputs." + name + " }}",
                        with.getOrDefault(
                                name,
                                name.equals("version")
                                        ? "v" + version()
                                        : input.path("default").asText())));
        JsonNode step = action.at("/runs/steps/0");
        Command command = Command.of(
                        "bash", "-e", "-o", "pipefail", "-c", step.path("run").asText())
                .in(workspace)
                .with("GITHUB_ACTION_PATH", ACTION.toString())
                .with("GITHUB_SERVER_URL", "file://" + runner.resolve("server"))
                .with("GITHUB_REPOSITORY", "acme/infra")
                .with("GITHUB_OUTPUT", workspace.resolve("output").toString())
                .with("GITHUB_STEP_SUMMARY", workspace.resolve("summary").toString())
                .with("RUNNER_TEMP", runner.toString());
        for (Map.Entry<String, JsonNode> variable : step.path("env").properties()) {
            command = command.with(
                    variable.getKey(), expressions.get(variable.getValue().asText()));
        }
        return command.attempt();
    }

    @ParameterizedTest
    @CsvSource({
        "02-noop.json, approval-required, no-approval, 0",
        "14-scale-service.json, refused, approval-required, 0",
        "14-scale-service.json, approval-required, approval-required, 3",
        "03-destroy-all.json, approval-required, refused, 4",
        "03-destroy-all.json, never, refused, 0"
    })
    void the_verdict_and_fail_on_decide_the_step(String plan, String failOn, String verdict, int exit)
            throws IOException {
        Command.Result result = step(Map.of("plan", CORPUS.resolve(plan).toString(), "fail-on", failOn));

        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
        assertThat(workspace.resolve("output")).content().startsWith("verdict=" + verdict + "\n");
    }

    @Test
    void a_refused_plan_fails_by_default_and_still_has_its_reports() throws IOException {
        String name = "-my $(touch ran) plan.json";
        Files.copy(Path.of(REFUSED), workspace.resolve(name));

        Command.Result result = step(Map.of("plan", name, "sarif", "reports/plan.sarif"));

        assertThat(result.exit()).as(result.output()).isEqualTo(4);
        assertThat(workspace.resolve("ran")).doesNotExist();
        String review = Files.readAllLines(workspace.resolve("output")).getLast();
        assertThat(workspace.resolve("summary"))
                .hasSameTextualContentAs(Path.of(review.substring("review=".length())))
                .content()
                .contains("aws_db_instance");
        assertThat(new ObjectMapper()
                        .readTree(workspace.resolve("reports/plan.sarif").toFile())
                        .at("/runs/0/results"))
                .isNotEmpty();
        List<String> log = result.output().lines().toList();
        assertThat(log.getFirst()).startsWith("::stop-commands::");
        assertThat(log.get(log.size() - 2)).isEqualTo(log.getFirst().replace("::stop-commands", "") + "::");
        assertThat(log.getLast()).startsWith("::error title=Holdpoint::");
    }

    @Test
    void every_line_of_an_input_is_passed_and_unreadable_input_fails_even_with_never() throws IOException {
        String policy =
                ROOT.resolve("manifests/samples/settings/30-policy.yaml").toString();

        Command.Result result =
                step(Map.of("plan", REFUSED, "fail-on", "never", "policy", policy + "\r\n\r\n no such.yaml\r\n"));

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.output()).contains("no such.yaml", "could not be checked");
        assertThat(workspace.resolve("output")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "sha256, 0123, 'expected 0123; nothing was run'",
        "version, 9.9.9, cannot download SHA256SUMS",
        "version, ../1, must look like 1.2.3",
        "fail-on, always, must be approval-required",
        "plan, '', plan is required"
    })
    void a_wrong_input_is_named(String input, String value, String message) throws IOException {
        Map<String, String> with = new HashMap<>(Map.of("plan", REFUSED));
        with.put(input, value);

        Command.Result result = step(with);

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.output()).contains(message);
        assertThat(workspace.resolve("summary")).doesNotExist();
    }

    @Test
    void the_default_version_is_that_of_the_action() throws IOException {
        String mirror = "file://" + runner.resolve("server/acme/holdpoint/releases/download/v" + version()) + "/";

        Command.Result result = step(Map.of("plan", REFUSED, "version", "", "release-url", mirror));

        assertThat(result.exit()).as(result.output()).isEqualTo(4);
    }
}
