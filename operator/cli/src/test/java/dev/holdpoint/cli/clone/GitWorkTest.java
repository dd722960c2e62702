package dev.holdpoint.cli.clone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitWorkTest {
    @TempDir
    Path folder;

    /** Git warns of many things when all went well; the id of a commit must be nothing else. */
    @Test
    void what_git_remarks_is_not_taken_for_what_it_was_asked_for() {
        GitWork.Result both = new GitWork(folder, remarking()).attempt("rev-parse");

        assertThat(both.output()).isEqualTo("an-id\n");
        assertThat(both.said()).isEqualTo("an-id\nwarning: old");
    }

    private String remarking() {
        try {
            Path program = Files.writeString(folder.resolve("git"), "#!/bin/sh\necho warning: old >&2\necho an-id\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
            return program.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Exit 6 and no trace: it is no bug, and trying again does not help. */
    @Test
    void a_machine_without_git_is_its_administrators_matter() {
        GitWork git = new GitWork(folder, folder.resolve("git").toString());

        assertThatThrownBy(() -> git.attempt("status"))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("install it");
    }
}
