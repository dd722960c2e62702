package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk that was restored or tidied by hand may know a commit by name and have nothing of it. */
@Tag("slow")
@Tag("release")
class LostPackTest {
    @TempDir
    private Path folder;

    @Test
    void what_was_fetched_and_lost_is_fetched_again() throws IOException {
        Path clone = new GitShop(Files.createDirectory(folder.resolve("git"))).clone("people");
        Processes.must(
                clone,
                "sh",
                "-ec",
                "echo here >n && git add n && git -c user.name=x -c user.email=x@x commit -qm n && git push -q origin HEAD:main");
        GitRemote remote = GitShop.originOf(clone);
        try (JGitRepository repository = new JGitRepository(folder.resolve("objects"), remote, RefScope.ALL)) {
            repository.fetch();
        }
        List<Path> packs;
        try (Stream<Path> files = Files.list(folder.resolve("objects/objects/pack"))) {
            packs = files.toList();
        }
        assertThat(packs).isNotEmpty();
        for (Path file : packs) {
            Files.delete(file);
        }

        try (JGitRepository again = new JGitRepository(folder.resolve("objects"), remote, RefScope.ALL)) {
            String head = again.fetch().at("refs/heads/main").orElseThrow();
            assertThat(again.file(head, "n")).isPresent();
        }
    }
}
