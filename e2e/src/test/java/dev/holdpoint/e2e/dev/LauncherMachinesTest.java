package dev.holdpoint.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./holdpoint} on other machines, which a PATH of stand-ins plays. {@code -Dholdpoint.bash} names another bash. */
class LauncherMachinesTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "."));
    private static final String MAC = "darwin24";
    private static final String LINUX = "linux-gnu";

    /** Ends the build at once, and says which JDK it was given. */
    private static final String MAVEN = "echo \"Maven got $JAVA_HOME.\"; exit 1";

    @TempDir
    private Path temporary;

    private Path home;
    private Path path;

    @BeforeEach
    void emptyMachine() throws IOException {
        home = Files.createDirectory(temporary.toRealPath().resolve("my home"));
        path = Files.createDirectory(home.resolve("bin"));
        for (String tool : List.of("cp", "grep", "ln", "mkdir", "mktemp", "readlink", "rm", "touch")) {
            Files.createSymbolicLink(
                    path.resolve(tool),
                    Path.of(Command.of("sh", "-c", "command -v " + tool).run().strip()));
        }
        program(path.resolve("id"), "echo 1000");
        Files.copy(
                ROOT.resolve("holdpoint"),
                Files.createDirectory(home.resolve("clone")).resolve("holdpoint"));
        Files.createSymbolicLink(path.resolve("holdpoint"), Path.of("../clone/holdpoint"));
    }

    private static void program(Path file, String script) {
        assertThat(TextFile.write(file, "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true))
                .isTrue();
    }

    private static Path jdk(Path folder, String version) {
        program(folder.resolve("bin/javac"), "exit 1");
        TextFile.write(folder.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return folder;
    }

    private Command.Result run(String system, String words) {
        List<String> line = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + path,
                "HOME=" + home,
                "OSTYPE=" + system,
                "HOLDPOINT_MICROMAMBA_URL=file:///nonexistent",
                System.getProperty("holdpoint.bash", "/bin/bash"),
                path.resolve("holdpoint").toString()));
        line.addAll(List.of(words.split(" ")));
        return Command.of(line).attempt();
    }

    @Test
    void on_a_mac_the_newest_installed_jdk_is_taken_and_not_the_stub() {
        Path machines = home.resolve("Library/Java/JavaVirtualMachines");
        jdk(machines.resolve("temurin-17.jdk/Contents/Home"), "17.0.9");
        Path newest = jdk(machines.resolve("temurin-99.jdk/Contents/Home"), "99");
        jdk(machines.resolve("zulu-21.jdk/Contents/Home"), "21.0.4");
        program(path.resolve("javac"), "exit 1");
        program(path.resolve("mvn"), MAVEN);

        assertThat(run(MAC, "version").output()).contains("Maven got " + newest + ".");
        assertThat(home.resolve("clone/target")).isDirectory();
    }

    @Test
    void a_missing_jdk_and_maven_come_from_conda_forge_once() throws IOException {
        jdk(home.resolve("packages/openjdk=25/lib/jvm"), "25.0.1");
        program(home.resolve("packages/maven=3.9/bin/mvn"), MAVEN);
        Files.createFile(home.resolve("calls"));
        program(path.resolve("micromamba"), """
                echo "$*" >>"$HOME/calls"
                for spec; do :; done
                mkdir -p "$4" && cp -R "$HOME/packages/$spec/." "$4"
                """);

        String first = run(MAC, "version").output();
        String second = run(MAC, "version").output();

        String used = "Maven got " + home.resolve(".cache/holdpoint/tools/conda/openjdk-25/lib/jvm");
        assertThat(first).contains("installing openjdk=25 from conda-forge", "installing maven=3.9", used);
        assertThat(second).contains(used).doesNotContain("installing");
        assertThat(home.resolve("calls"))
                .content()
                .hasLineCount(2)
                .contains("--override-channels --channel conda-forge");
    }

    @Test
    void a_failed_installation_is_tried_again_and_says_what_to_do() {
        program(path.resolve("conda"), "mkdir -p \"$4\"; exit 1");
        run(MAC, "version");

        Command.Result result = run(MAC, "version");

        assertThat(result.output())
                .contains("could not install openjdk=25", "no JDK 21 or newer found", "HOLDPOINT_JAVA_HOME")
                .doesNotContain("Debian");
        assertThat(result.exit()).isEqualTo(6);
    }

    @Test
    void on_a_mac_the_demo_says_at_once_that_it_cannot_run_and_what_can() {
        Command.Result result = run(MAC, "demo");

        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.output())
                .startsWith("holdpoint: the demo cannot run here")
                .contains("it needs Linux");
        assertThat(result.output().lines().map(String::strip).filter(line -> line.startsWith("./holdpoint ")))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(ROOT.resolve(line.split(" ")[2])).exists());
        assertThat(home.resolve("clone/target")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"0", "1000"})
    void root_and_an_ordinary_user_on_linux_get_past_that_check(int user) {
        program(path.resolve("id"), "echo " + user);

        assertThat(run(LINUX, "demo").output())
                .doesNotContain("cannot run here")
                .contains("micromamba could not be downloaded");
    }

    @ParameterizedTest
    @CsvSource({
        "dist, an image can be built only on Linux",
        "dist --to registry.example/holdpoint, an image can be built only on Linux",
        "dev up, dev needs Linux",
        "dist --portable, no JDK",
        "dist --image=holdpoint@sha256:1, no JDK"
    })
    void a_mac_builds_no_image(String words, String message) {
        program(path.resolve("git"), "exit 1");

        Command.Result result = run(MAC, words);

        assertThat(result.output()).contains(message);
        assertThat(result.exit()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"holdpoint", "e2e/test.sh", ".github/actions/check/check.sh", ".github/actions/check/install.sh"})
    void a_script_uses_nothing_that_macos_lacks(String script) throws IOException {
        assertThat(Files.readAllLines(ROOT.resolve(script)))
                .filteredOn(line -> !line.strip().startsWith("#"))
                .allSatisfy(line -> assertThat(line)
                        .as("a feature of bash 4")
                        .doesNotContainPattern(
                                "mapfile|readarray|(declare|local) -[An]|\\$\\{\\w+(,|\\^|@)|&>>|\\|&|;;&")
                        .as("an option of GNU's tools")
                        .doesNotContainPattern(
                                "readlink -|realpath|sed -[ir]|stat -c|date -d|grep -P|-printf|XXX\\.|/proc/"));
    }
}
