package dev.holdpoint.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.dev.Dev;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Asking how a command is used costs nothing and starts nothing. */
class LauncherTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "--full --help"})
    void test_explains_itself_without_running_a_test(String words) {
        Command.Result result = test(words.split(" "));

        assertThat(result.output())
                .contains("Usage: holdpoint test", "--fast", "--full", "--only GLOB", "Exit codes:")
                .doesNotContain("running tests");
        assertThat(result.ok()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"everything", "--fast --full", "--suite", "--only", "--only ATest BTest"})
    void test_refuses_other_words(String words) {
        Command.Result result = test(words.split(" "));

        assertThat(result.output()).contains("test takes --fast, --full, --only GLOB", words);
        assertThat(result.exit()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NoSuch*Test", "LauncherTest,NoSuch*Test"})
    void a_glob_that_matches_no_class_is_refused_before_anything_is_built(String globs) {
        Command.Result result = test("--only", globs);

        assertThat(result.output())
                .contains("no test class matches 'NoSuch*Test'")
                .doesNotContain("running tests");
        assertThat(result.exit()).isEqualTo(2);
    }

    @Test
    void suites_are_listed_and_an_unknown_one_is_refused() {
        assertThat(test("--list-suites").output().lines())
                .startsWith("default")
                .contains("integration", "pods", "fuzz")
                .doesNotContain("fast", "manual")
                .doesNotHaveDuplicates();

        Command.Result result = test("--suite", "pod");

        assertThat(result.output()).contains("no suite is named 'pod'", " pods ");
        assertThat(result.exit()).isEqualTo(2);
    }

    private static Command.Result test(String... words) {
        return launcher("test", words);
    }

    private static Command.Result launcher(String command, String... words) {
        List<String> line =
                new ArrayList<>(List.of("bash", ROOT.resolve("holdpoint").toString(), command));
        line.addAll(List.of(words));
        return Command.of(line)
                .with("HOLDPOINT_JAVA_HOME", System.getProperty("java.home"))
                .attempt();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h"})
    void every_command_of_a_clone_explains_itself(String flag) {
        assertThat(paths("", Dev.line()).toList())
                .contains("demo ", "dev image ")
                .allSatisfy(path -> {
                    StringWriter out = new StringWriter();
                    CommandLine line = Dev.line().setOut(new PrintWriter(out));
                    assertThat(line.execute((path + flag).split(" ", -1))).isZero();
                    assertThat(out.toString()).startsWith("Usage: holdpoint " + path);
                });
        for (String command : List.of("test", "lint", "docs")) {
            Command.Result result = launcher(command, flag);
            assertThat(result.output()).startsWith("Usage: holdpoint " + command);
            assertThat(result.exit()).isZero();
        }
    }

    private static Stream<String> paths(String path, CommandLine command) {
        return Stream.concat(
                Stream.of(path),
                command.getSubcommands().values().stream()
                        .flatMap(below -> paths(path + below.getCommandName() + " ", below)));
    }

    @ParameterizedTest
    @CsvSource({
        "--image=holdpoint:1, --image must be NAME@sha256:DIGEST",
        "--base=debian, --base must be NAME@sha256:DIGEST",
        "--portable --to=registry.example/holdpoint, --portable builds no image",
        "--to=registry.example/holdpoint --image=holdpoint@sha256:DIGEST, excludes --to"
    })
    void dist_refuses_bad_options_before_it_builds(String words, String message) {
        StringWriter err = new StringWriter();
        CommandLine line = Dev.line().setErr(new PrintWriter(err));

        assertThat(line.execute(("dist " + words.replace("DIGEST", "1".repeat(64))).split(" ")))
                .isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    /** The launcher compiles them before Maven has fetched any library. */
    @Test
    void the_demos_check_and_downloads_need_only_the_jdk(@TempDir Path classes) {
        Path sources = ROOT.resolve("devtools/src/main/java");
        Command.Result result = Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-encoding",
                        "UTF-8",
                        "-proc:none",
                        "-d",
                        classes.toString(),
                        "-sourcepath",
                        sources.toString(),
                        sources.resolve("dev/holdpoint/devtools/demo/DemoRequirements.java")
                                .toString(),
                        sources.resolve("dev/holdpoint/devtools/demo/DemoDownloads.java")
                                .toString())
                .attempt();

        assertThat(result.ok()).as(result.output()).isTrue();
    }

    @Test
    void dev_alone_says_what_it_takes() {
        StringWriter err = new StringWriter();
        CommandLine line = Dev.line().setErr(new PrintWriter(err));
        assertThat(line.execute("dev")).isEqualTo(2);
        assertThat(err.toString()).contains("up", "down", "status");
    }
}
