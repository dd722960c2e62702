package dev.holdpoint.cli.clone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TreeWriterTest {
    @Test
    void the_tree_is_the_one_that_git_add_gives(@TempDir Path folder) throws IOException {
        Processes.must(
                folder,
                "sh",
                "-c",
                "git init -q . && mkdir a && touch a/old.yaml a/run a.b $(printf 'caf\\303\\251') && chmod +x a/run && ln -s a link && git add -A");
        GitWork git = new GitWork(folder.resolve("a"));
        Map<Path, String> files = Map.of(Path.of("a/old.yaml"), "ü\r\n", Path.of("a/new one/\"x\".yaml"), "x");
        String written = new TreeWriter(git).write(Optional.of(git.value("write-tree")), files);
        Files.createDirectory(folder.resolve("a/new one"));
        for (Path file : files.keySet()) {
            Files.writeString(folder.resolve(file), files.get(file));
        }
        git.run("add", "-A");
        assertThat(written).isEqualTo(git.value("write-tree"));
    }
}
