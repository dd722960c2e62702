package dev.holdpoint.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramsTest {
    @TempDir
    private Path folder;

    private Path program(String name) throws IOException {
        Path file = Files.createFile(
                Files.createDirectories(folder.resolve("my tools")).resolve(name));
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private Programs onWindows() {
        return new Programs(
                Map.of("Path", "no\0folder;;\"" + folder.resolve("my tools") + "\"", "PATHEXT", ".EXE;.CMD"), true);
    }

    @Test
    void on_unix_a_program_is_an_executable_file_of_that_name() throws IOException {
        Path tofu = program("tofu");
        Files.createFile(tofu.resolveSibling("helm"));
        Files.createDirectory(tofu.resolveSibling("terraform"));
        Programs programs = new Programs(Map.of("PATH", folder + ":" + tofu.getParent()), false);

        assertThat(programs.find("tofu")).contains(tofu);
        assertThat(programs.find("helm")).isEmpty();
        assertThat(programs.find("terraform")).isEmpty();
        assertThat(new Programs(Map.of("Path", tofu.getParent().toString()), false).find("tofu"))
                .isEmpty();
    }

    @Test
    void on_windows_the_batch_file_is_found_and_not_the_shell_script_beside_it() throws IOException {
        program("holdpoint");
        Path batch = program("holdpoint.cmd");

        assertThat(onWindows().find("holdpoint")).contains(batch);
        assertThat(onWindows().startable("holdpoint.cmd")).isEqualTo(batch.toString());
        assertThat(onWindows().startable("missing")).isEqualTo("missing");
    }

    @Test
    void on_windows_an_editor_starts_without_a_posix_shell() throws IOException {
        Path code = program("code.cmd");

        assertThat(onWindows().commandLine("code --wait", "my roster.yaml"))
                .containsExactly(code.toString(), "--wait", "my roster.yaml");
        assertThat(onWindows().commandLine("\"C:\\Program Files\\edit.exe\" -n", "a.yaml"))
                .containsExactly("C:\\Program Files\\edit.exe", "-n", "a.yaml");
    }
}
