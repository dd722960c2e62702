package dev.holdpoint.git;

import static dev.holdpoint.git.ServedHistory.MAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.git.ServedHistory.Server;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.UntrustedRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the objects that a role and an apply pod fetch. */
@Tag("slow")
@Tag("release")
class FetchDepthTest {
    private static final RefScope ROLE = RefScope.ofRole("main");
    private static final String CHANGE = "refs/heads/holdpoint/payments/chg";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_fetched_objects_do_not_grow_with_the_history(boolean role) throws IOException {
        RefScope scope = role ? ROLE : RefScope.of("main", new ChangeId("payments", "chg"));

        assertThat(fetchedForAChange(scope, 400))
                .isEqualTo(fetchedForAChange(scope, 20))
                .isLessThan(30);
    }

    private long fetchedForAChange(RefScope scope, int commits) throws IOException {
        try (ServedHistory git = new ServedHistory(Files.createDirectory(folder.resolve("c" + commits)), Server.PLAIN);
                JGitRepository repository = git.open("copy", scope)) {
            git.base(1, commits)
                    .commit(CHANGE, 9_000, List.of(commits - 1), "edit")
                    .commit(CHANGE, 9_001, List.of(), "review")
                    .tag("holdpoint/payments/chg/r1/ann/1", 9_001)
                    .done();
            Refs refs = repository.fetch();
            String head = git.id(commits);
            assertThat(repository.contains(head, git.id(commits - 1))).isTrue();
            assertThat(repository.contains(head, git.id(9_000))).isFalse();
            assertThat(repository.touched(head, git.id(9_001))).containsOnlyKeys("edit", "file", "review");
            assertThat(repository.tags(refs, "refs/tags/holdpoint/")).hasSize(1);
            git.commit(MAIN, 9_002, List.of(commits, 9_000), "edit").done();
            assertThat(repository.contains(repository.fetch().at(MAIN).orElseThrow(), git.id(9_000)))
                    .isTrue();
            return git.objectsIn("copy");
        }
    }

    @Test
    void ancestry_costs_only_commits_and_old_files_come_in_one_fetch() {
        try (ServedHistory git = new ServedHistory(folder, Server.PARTIAL_CLONE_PROTOCOL_2);
                JGitRepository repository = git.open("copy", ROLE)) {
            String[] stack = IntStream.range(0, 10).mapToObj(n -> "stack/" + n).toArray(String[]::new);
            git.base(1, 549)
                    .commit(MAIN, 550, List.of(), stack)
                    .commit(MAIN, 551, List.of(), stack)
                    .base(552, 600)
                    .done();
            String head = repository.fetch().at(MAIN).orElseThrow();
            long first = git.objectsIn("copy");

            assertThat(repository.contains(head, git.id(550))).isTrue();
            assertThat(git.objectsIn("copy")).isEqualTo(first + 64);

            int fetches = git.fetches.get();
            assertThat(repository.tree(git.id(550), "stack")).hasSize(10);
            assertThat(git.fetches).as("one for folders and one for files").hasValue(fetches + 2);
            assertThat(git.objectsIn("copy/objects")).isEqualTo(first + 10);

            assertThat(repository.contains(head, "1".repeat(40))).isFalse();
            assertThat(git.objectsIn("copy/history/commits")).isEqualTo(600);
            assertThat(git.objectsIn("copy/objects")).isEqualTo(first + 10);

            git.base(601, 602).done();
            head = repository.fetch().at(MAIN).orElseThrow();
            fetches = git.fetches.get();
            assertThat(repository.contains(head, "2".repeat(40))).isFalse();
            assertThat(repository.contains(head, git.id(1))).isTrue();
            assertThat(git.fetches).hasValue(fetches);
        }
    }

    @Test
    void a_server_without_partial_clone_sends_whole_commits_back_to_the_one_that_is_read() {
        try (ServedHistory git = new ServedHistory(folder, Server.PLAIN);
                JGitRepository repository = git.open("copy", ROLE)) {
            git.base(1, 200).done();
            repository.fetch();

            assertThat(repository.file(git.id(150), "file").orElseThrow())
                    .asString()
                    .isEqualTo("version 150 of file\n");
            assertThat(git.objectsIn("copy")).isEqualTo(3 * 64);
        }
    }

    @Test
    void an_agents_branch_from_an_old_commit_brings_only_its_own_objects() {
        try (ServedHistory git = new ServedHistory(folder, Server.PLAIN);
                JGitRepository repository = git.open("copy", ROLE)) {
            git.base(1, 100)
                    .commit("refs/heads/agents/old", 500, List.of(80), "edit")
                    .commit("refs/heads/agents/older", 501, List.of(60), "edit")
                    .done();
            Refs refs = repository.fetch();

            assertThat(repository.bring(refs, "refs/heads/agents/old")).isEqualTo(new UntrustedRef.Here(git.id(500)));
            assertThat(repository.bring(refs, "refs/heads/agents/older")).isInstanceOf(UntrustedRef.Here.class);
            assertThat(git.objectsIn("copy/guests")).isEqualTo(6);
            assertThat(repository.tree(git.id(500), "")).hasSize(2);
            assertThat(repository.mergeBases(git.id(500), git.id(100))).containsExactly(git.id(80));
        }
    }

    /** Protocol 0 is the case that needs care. */
    @Test
    void with_a_hundred_module_branches_a_moved_ref_brings_only_its_new_objects() {
        try (ServedHistory git = new ServedHistory(folder, Server.PLAIN);
                JGitRepository repository = git.open("copy", ROLE)) {
            git.base(1, 20);
            IntStream.range(100, 200).forEach(n -> git.commit("refs/heads/modules/m" + n, n, List.of(), "a", "b"));
            git.done();
            repository.fetch();
            long first = git.objectsIn("copy");

            git.base(21, 21)
                    .commit("refs/heads/modules/m150", 300, List.of(150), "a")
                    .done();

            assertThat(repository.fetch().at(MAIN)).contains(git.id(21));
            assertThat(git.objectsIn("copy")).isEqualTo(first + 6);
            assertThat(repository.contains(git.id(21), git.id(1))).isTrue();
        }
    }
}
