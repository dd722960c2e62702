package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.cdk.CdkCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes that look harmless and are not, and harmless ones that look dangerous, through the commands. */
class GuardCasesTest {
    static final Path CASES = Path.of(System.getProperty("holdpoint.root"), "operator/cli/src/test/resources/cases");

    @TempDir
    Path out;

    static List<String> cases() throws IOException {
        try (Stream<Path> files = Files.walk(CASES)) {
            return files.filter(it -> it.endsWith("CMD"))
                    .map(it -> CASES.relativize(it.getParent()).toString())
                    .sorted()
                    .toList();
        }
    }

    private Cli run(String name, String... more) throws IOException {
        Path folder = CASES.resolve(name);
        List<String> words =
                List.of(Files.readString(folder.resolve("CMD")).strip().split(" "));
        String[] arguments = Stream.concat(
                        words.stream()
                                .skip(1)
                                .map(it -> it.equals("deploy")
                                        ? out.resolve(it).toString()
                                        : Files.exists(folder.resolve(it))
                                                ? folder.resolve(it).toString()
                                                : it),
                        Stream.of(more))
                .toArray(String[]::new);
        return Cli.run(
                Map.of(
                                "check",
                                new CheckCommand(),
                                "review",
                                new ReviewCommand(),
                                "scan",
                                new ScanCommand(),
                                "cdk",
                                new CdkCommand())
                        .get(words.getFirst()),
                arguments);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_case_has_its_result(String name) throws IOException {
        JsonNode want = new ObjectMapper()
                .readTree(CASES.resolve(name).resolve("WANT.json").toFile());
        Cli cli = run(name);
        String text = cli.output();
        assertThat(cli.exit())
                .as(text)
                .isIn(want.get("exit").valueStream().map(JsonNode::asInt).toList());
        want.get("has").forEach(it -> assertThat(text).contains(it.asText()));
        want.get("lacks").forEach(it -> assertThat(text).doesNotContain(it.asText()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "targets: [aws_sns_topic.none] | No resource matches the target",
                "refresh: Skip | A plan without a refresh may only"
            })
    void check_judges_the_scope_of_a_change_as_the_operator_does(String scope, String refusal) throws IOException {
        Path change = Files.writeString(out.resolve("change.yaml"), """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureChange
                metadata: {name: repair}
                spec: {title: Repair, reasoning: Broken, requester: ada, source: {}, %s}
                """.formatted(scope));
        Cli cli = run("guards/region-from-resource-changes", "--change", change.toString());
        assertThat(cli.exit()).isEqualTo(Exit.REFUSED);
        assertThat(cli.output()).contains(refusal);
    }
}
