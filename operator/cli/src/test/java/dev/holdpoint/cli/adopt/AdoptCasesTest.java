package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.init.AdoptCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Adopts small repositories, each with one pattern of real ones. A case is a folder with {@code repo} and {@code want.json}. That file
 * lists texts that the result {@code has} and {@code lacks}, and may limit the output to {@code maxBytes}. Its {@code in} says where to
 * look: {@code settings} (without comments), {@code names}, or one file. The default is the output and all stack files.
 */
final class AdoptCasesTest {
    private static final Path CASES =
            Path.of(System.getProperty("holdpoint.root"), "operator/cli/src/test/resources/adopt-cases");

    @TempDir
    private Path out;

    static Stream<String> cases() throws IOException {
        return names(CASES).stream();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void gives_the_right_result(String name) throws IOException {
        JsonNode want =
                new ObjectMapper().readTree(CASES.resolve(name + "/want.json").toFile());

        Cli run = Cli.run(
                new AdoptCommand(), CASES.resolve(name + "/repo").toString(), "--offline", "--out", out.toString());

        assertThat(run.exit()).as(run.output()).isZero();
        String result = switch (want.path("in").asText()) {
            case "" -> run.output() + stacks();
            case "settings" -> stacks().replaceAll("(?m)^#.*", "");
            case "names" -> String.join("\n", names(out));
            default -> Files.readString(out.resolve(want.path("in").asText()));
        };
        want.required("has").forEach(text -> assertThat(result).contains(text.asText()));
        want.required("lacks").forEach(text -> assertThat(result).doesNotContain(text.asText()));
        if (want.has("maxBytes")) {
            // The paths of this run are no part of the result.
            assertThat(run.output().replace(CASES + "/" + name + "/repo", ".").replace(out.toString(), "out"))
                    .hasSizeLessThan(want.get("maxBytes").asInt());
        }
    }

    private String stacks() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String file : names(out)) {
            all.append(file.endsWith(".yaml") ? Files.readString(out.resolve(file)) : "");
        }
        return all.toString();
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }
}
