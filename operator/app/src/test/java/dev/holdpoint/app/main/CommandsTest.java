package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.app.runs.RunCommand;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
final class CommandsTest {
    private static String help(String... args) {
        StringWriter out = new StringWriter();
        CommandLine line = Commands.lineFor(args);
        line.setOut(new PrintWriter(out));
        assertThat(line.execute(args)).isZero();
        return out.toString();
    }

    @Test
    void help_groups_the_commands_for_people_and_loads_none_of_them() {
        String list = help("--help");
        List<String> ofPods = List.of("operator", "attestor", "canary", "retention", "run", "provider-cache");
        assertThat(list)
                .containsSubsequence(
                        "Set up:\n  init ", "Propose changes:\n  propose ", "Review and approve:\n  approve ");
        assertThat(ofPods).allSatisfy(name -> assertThat(list).doesNotContain("\n  " + name + " "));
        assertThat(Commands.names())
                .filteredOn(name -> !ofPods.contains(name))
                .allSatisfy(name -> assertThat(list).containsPattern("(?m)^  " + name + " +[A-Z].*\\.$"));
        assertThat(Commands.lineFor("--help").getSubcommands().values())
                .allSatisfy(command ->
                        assertThat(command.getCommandSpec().userObject()).isNull());
    }

    @Test
    void every_listed_command_can_be_made_by_its_name() {
        for (String name : Commands.names()) {
            CommandLine made = Commands.lineFor(name).getSubcommands().get(name);
            assertThat(made.getCommandSpec().userObject()).as(name).isNotNull();
        }
    }

    @Test
    void what_only_a_clone_can_run_says_in_the_image_where_it_runs() {

        for (String name : List.of("demo", "test", "dev")) {
            StringWriter err = new StringWriter();
            CommandLine line = Commands.lineFor(name).setErr(new PrintWriter(err));
            assertThat(line.execute(name)).isEqualTo(2);
            assertThat(err.toString()).contains("in a clone type ./holdpoint " + name);
            assertThat(help(name, "--help")).contains("from a clone of the repository");
        }
    }

    @Test
    void a_shell_completes_commands_options_and_values(@TempDir Path folder) throws IOException, InterruptedException {
        Path script = Files.writeString(folder.resolve("completion"), help("completion"));
        assertThat(completed(script, "holdpoint", "wh")).containsExactly("why");
        assertThat(completed(script, "holdpoint", "check", "--pol")).containsExactly("--policy");
        assertThat(completed(script, "holdpoint", "settings", "")).contains("sign", "verify");
        assertThat(completed(script, "holdpoint", "test", "--"))
                .containsExactly("--fast", "--full", "--integration", "--list-suites", "--only", "--suite");
    }

    /** What bash offers after these words, of which the last is being typed. */
    private static List<String> completed(Path script, String... words) throws IOException, InterruptedException {
        String typed = Stream.of(words).map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        Process bash = new ProcessBuilder(
                        "bash",
                        "-c",
                        "compopt() { :; }; source \"$0\"; COMP_WORDS=(" + typed + "); COMP_CWORD=" + (words.length - 1)
                                + "; _complete_holdpoint; printf '%s\\n' \"${COMPREPLY[@]}\"",
                        script.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor()).as(said).isZero();
        return said.lines().map(String::strip).toList();
    }

    @Test
    void a_command_explains_itself() {
        assertThat(help("scan", "--help")).contains("--stack");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h"})
    void every_command_and_subcommand_prints_its_own_help(String flag) {
        List<String> paths = Commands.names().stream()
                .flatMap(name ->
                        paths(name, Commands.lineFor(name).getSubcommands().get(name)))
                .toList();

        assertThat(paths).contains("version", "settings sign", "run", "provider-cache");
        assertThat(paths)
                .allSatisfy(path -> assertThat(help((path + " " + flag).split(" ", -1)))
                        .startsWith("Usage: holdpoint " + path)
                        .contains("--help"));
        assertThat(help(flag)).startsWith("Usage: holdpoint");
    }

    private static Stream<String> paths(String path, CommandLine command) {
        return Stream.concat(
                Stream.of(path),
                command.getSubcommands().values().stream()
                        .flatMap(below -> paths(path + " " + below.getCommandName(), below)));
    }

    @Test
    void the_rehearsal_that_speeds_up_the_launcher_does_real_work() throws IOException {
        assertThat(CdsTraining.sound()).isTrue();
    }

    @Test
    void the_rehearsal_of_run_pods_does_real_work() throws IOException, InterruptedException {
        assertThat(CdsTraining.runs(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)))
                .isTrue();
    }

    @Test
    void a_container_of_a_run_pod_starts_without_the_parser_and_only_with_the_words_of_its_job() {
        for (RunKind kind : RunKind.values()) {
            for (String container :
                    List.of(RunPaths.COMPANION_CONTAINER, RunPaths.RENDER_CONTAINER, RunPaths.WRAPPER_CONTAINER)) {
                String[] words = RunPaths.arguments(kind, container).toArray(String[]::new);
                assertThat(RunCommand.literally(Path.of("/"), words))
                        .as(List.of(words).toString())
                        .isPresent();
            }
        }
        assertThat(RunCommand.literally(Path.of("/"), "run", "plan", "--as", "wrapper", "--root"))
                .isEmpty();
        assertThat(RunCommand.literally(Path.of("/"), "run", "--help")).isEmpty();
    }

    @Test
    void a_usage_error_prints_its_cause_and_points_to_the_help() {
        assertThat(error("settings", "edit").lines())
                .containsExactly(
                        "Missing required option: '-f=FILE'", "For usage, run: holdpoint settings edit --help");
        assertThat(error("aprove"))
                .contains("Did you mean", "holdpoint approve")
                .hasLineCount(3);
    }

    private static String error(String... args) {
        StringWriter err = new StringWriter();
        assertThat(Commands.lineFor(args).setErr(new PrintWriter(err)).execute(args))
                .isEqualTo(2);
        return err.toString();
    }

    @Test
    void a_group_without_a_command_names_its_commands() {
        StringWriter said = new StringWriter();
        assertThat(Commands.lineFor("agent").setErr(new PrintWriter(said)).execute("agent"))
                .isEqualTo(2);
        assertThat(said.toString()).contains("Commands: kubeconfig, setup");
    }
}
