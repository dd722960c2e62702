package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.check.ScanCommand;
import dev.holdpoint.cli.init.AdoptCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * One run of {@code adopt --offline -o json}.
 *
 * @param output its standard output
 * @param errors its standard error
 */
public record AdoptRun(Path repository, Path folder, int exit, String output, String errors) {
    public static AdoptRun of(Path repository, Path folder, String... options) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        int exit = new CommandLine(new AdoptCommand())
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(errors, true))
                .execute(Stream.concat(
                                Stream.of(repository.toString(), "--out", folder.toString(), "--offline", "-o", "json"),
                                Stream.of(options))
                        .toArray(String[]::new));
        return new AdoptRun(repository, folder, exit, output.toString(), errors.toString());
    }

    /** Writes files, given as path, text, path, text. */
    public static Path write(Path root, String... files) throws IOException {
        for (int i = 0; i < files.length; i += 2) {
            Files.createDirectories(root.resolve(files[i]).getParent());
            Files.writeString(root.resolve(files[i]), files[i + 1]);
        }
        return root;
    }

    JsonNode json() throws IOException {
        assertThat(exit).as(errors).isZero();
        return new ObjectMapper().readTree(output);
    }

    public List<String> names() throws IOException {
        return json().path("stacks")
                .valueStream()
                .map(stack -> stack.path("name").asText())
                .toList();
    }

    public JsonNode stack(String name) throws IOException {
        assertThat(names()).contains(name);
        return json().path("stacks").path(names().indexOf(name));
    }

    /** Each need as "KIND NAME". */
    List<String> needs(String name) throws IOException {
        return stack(name)
                .path("needs")
                .valueStream()
                .map(need ->
                        need.path("kind").asText() + " " + need.path("name").asText())
                .toList();
    }

    public Path file(String name) throws IOException {
        return folder.resolve(stack(name).path("file").asText());
    }

    /** The stack as {@code scan} and {@code settings sign} load it. */
    StackSpec spec(String name) throws Exception {
        return InputFiles.spec(file(name), "InfrastructureStack", StackSpec.class)
                .spec();
    }

    /** Scans the repository against itself. */
    Cli scan(String name) throws IOException {
        return Cli.run(
                new ScanCommand(),
                repository.resolve(stack(name).path("path").asText()).toString(),
                "--stack",
                file(name).toString(),
                "--repo",
                repository.toString(),
                "--base",
                repository.toString(),
                "--offline");
    }

    public void assertAllPassScan() throws IOException {
        assertThat(names()).isNotEmpty();
        for (String name : names()) {
            assertThat(stack(name).path("reasons")).as(name).isEmpty();
            Cli scan = scan(name);
            assertThat(scan.exit()).as(name + ": " + scan.output()).isZero();
        }
    }

    /** For drafts without the command. */
    static AdoptOptions options(Optional<AdoptOptions.OutsideModules> modules, LocalValues values, boolean observe) {
        return new AdoptOptions(
                "infra",
                List.of("production"),
                List.of("ada"),
                false,
                Optional.empty(),
                Optional.empty(),
                modules,
                values,
                observe,
                Map.of());
    }
}
