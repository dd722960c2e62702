package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A role that fetches for weeks must not slow down, neither by thousands of packs nor by putting them together. */
@Tag("slow")
@Tag("release")
class RepackerTest {
    private static final int PACKS = 55;

    @TempDir
    private Path folder;

    private final AtomicLong now = new AtomicLong();

    private List<Path> packs() {
        try (Stream<Path> files = Files.list(folder.resolve("objects/objects/pack"))) {
            return files.filter(file -> file.toString().endsWith(".pack")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void grow(Path clone, JGitRepository repository) {
        for (int i = 0; i < PACKS; i++) {
            Processes.must(
                    clone,
                    "sh",
                    "-ec",
                    "echo " + i + " >n && git add n && git -c user.name=x -c user.email=x@x commit -qm n"
                            + " && git push -q origin HEAD:main");
            repository.fetch();
        }
    }

    @Test
    void packs_are_put_together_when_it_is_time_and_not_in_every_fetch() throws IOException {
        Path git = Files.createDirectory(folder.resolve("git"));
        Path clone = new GitShop(git).clone("people");
        GitRemote remote = GitShop.originOf(clone);
        JGitRepository repository = JGitRepository.withClock(folder.resolve("objects"), remote, RefScope.ALL, now::get);
        grow(clone, repository);
        assertThat(packs()).hasSizeGreaterThanOrEqualTo(PACKS);

        // As if their hour had gone by, for the files and for the process.
        for (Path pack : packs()) {
            Files.setLastModifiedTime(pack, FileTime.from(Instant.now().minus(1, ChronoUnit.HOURS)));
        }
        now.addAndGet(Repacker.EVERY.toNanos());
        String head = repository.fetch().at("refs/heads/main").orElseThrow();
        repository.close();

        assertThat(packs()).hasSizeLessThan(5);
        try (JGitRepository again =
                JGitRepository.withClock(folder.resolve("objects"), remote, RefScope.ALL, now::get)) {
            assertThat(again.file(head, "n")).isPresent();
        }
    }
}
