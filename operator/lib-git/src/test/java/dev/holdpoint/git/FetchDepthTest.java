package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Refs;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.file.PackIndex;
import org.eclipse.jgit.util.FS;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An apply pod's shallow copy of a repository that real Git serves. */
@Tag("slow")
class FetchDepthTest {

    private static final String MAIN = "refs/heads/main";
    private static final RefScope POD = RefScope.of("main", "payments", "chg");

    private Path folder;
    private SshGit server;
    private GitRemote.Credential reader;
    private volatile boolean down;

    @BeforeEach
    void serve(@TempDir Path temporary) {
        folder = temporary;
        FS.FileStoreAttributes.setBackground(false);
        server = new SshGit(folder.resolve("ssh"), (user, command) -> down ? "exit 1" : command, "ed25519");
        reader = server.user("reader");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** A base branch whose commit N replaces {@code file}, and has the tag {@code cN}. */
    private Path history(int commits) {
        Path bare = folder.resolve(commits + ".git");
        Processes.must(folder, "git", "init", "-q", "--bare", "-b", "main", bare.toString());
        StringBuilder script = new StringBuilder();
        for (int n = 1; n <= commits; n++) {
            script.append(commit(MAIN, n, "", "file")).append("reset refs/tags/c" + n + "\nfrom " + MAIN + "\n");
        }
        add(bare, script.toString());
        return bare;
    }

    private static String commit(String ref, int n, String parents, String file) {
        return """
                commit %s
                committer P <p%d@example.com> %d +0000
                data 0
                %sM 644 inline %s
                data <<END
                version %d
                END
                """.formatted(ref, n, 1_700_000_000 + n, parents, file, n);
    }

    private static void add(Path bare, String script) {
        Processes.must(bare, script.getBytes(StandardCharsets.UTF_8), "git", "fast-import", "--quiet");
    }

    private static String id(Path bare, String name) {
        return Processes.must(bare, "git", "rev-parse", name).strip();
    }

    private JGitRepository open(Path bare) {
        return new JGitRepository(
                cache(bare),
                new GitRemote(
                        server.url(bare),
                        Optional.empty(),
                        Optional.of(server.hostKey("ed25519")),
                        Optional.of(reader),
                        GitRemote.Limits.USUAL),
                POD);
    }

    private static Path cache(Path bare) {
        return bare.resolveSibling(bare.getFileName() + ".cache");
    }

    private static long objectsIn(Path cache) throws IOException {
        try (Stream<Path> files = Files.walk(cache)) {
            long count = 0;
            for (Path index :
                    files.filter(file -> file.toString().endsWith(".idx")).toList()) {
                count += PackIndex.open(index.toFile()).getObjectCount();
            }
            return count;
        }
    }

    private long fetchedForAChange(int commits) throws IOException {
        Path bare = history(commits);
        String own = "refs/heads/holdpoint/payments/chg";
        add(
                bare,
                commit(own, 9_000, "from refs/tags/c" + (commits - 1) + "\n", "edit")
                        + commit(own, 9_001, "", "review"));
        add(
                bare,
                "tag holdpoint/payments/chg/r1/ann/1\nfrom " + own
                        + "\ntagger A <a@example.com> 1700009002 +0000\ndata 0\n");
        try (JGitRepository repository = open(bare)) {
            Refs refs = repository.fetch();
            String head = refs.at(MAIN).orElseThrow();
            assertThat(repository.contains(head, id(bare, own + "~2"))).isTrue();
            assertThat(repository.contains(head, id(bare, own + "~1"))).isFalse();
            assertThat(repository.touched(head, id(bare, own))).containsOnlyKeys("edit", "file", "review");
            assertThat(repository.tags(refs, "refs/tags/holdpoint/")).hasSize(1);
            repository.fetch();
        }
        return objectsIn(cache(bare));
    }

    @Test
    void the_fetched_objects_do_not_grow_with_the_history() throws IOException {
        assertThat(fetchedForAChange(400)).isEqualTo(fetchedForAChange(20)).isLessThan(25);
    }

    @Test
    void an_old_commit_is_fetched_when_a_check_needs_it() throws IOException {
        Path bare = history(200);
        try (JGitRepository repository = open(bare)) {
            String head = repository.fetch().at(MAIN).orElseThrow();

            assertThat(repository.emails(id(bare, "c180"), head)).hasSize(20);
            assertThat(repository.file(id(bare, "c150"), "file").orElseThrow())
                    .asString()
                    .isEqualTo("version 150\n");
            assertThat(objectsIn(cache(bare))).isEqualTo(3 * 64);
            assertThat(repository.contains(head, id(bare, "c1"))).isTrue();
            assertThat(repository.contains(head, "1".repeat(40))).isFalse();
        }
    }

    @Test
    void an_agents_branch_from_an_old_commit_brings_only_its_own_objects() throws IOException {
        Path bare = history(100);
        add(
                bare,
                commit("refs/heads/agents/old", 500, "from refs/tags/c80\n", "edit")
                        + commit("refs/heads/agents/older", 501, "from refs/tags/c60\n", "edit"));
        try (JGitRepository repository = open(bare)) {
            Refs refs = repository.fetch();
            String old = id(bare, "agents/old");

            assertThat(repository.bring(refs, "refs/heads/agents/old")).isEqualTo(new UntrustedRef.Here(old));
            assertThat(repository.bring(refs, "refs/heads/agents/older")).isInstanceOf(UntrustedRef.Here.class);
            assertThat(objectsIn(cache(bare).resolve("guests"))).isEqualTo(6);
            assertThat(repository.tree(old, "")).hasSize(2);
            assertThat(repository.mergeBases(old, refs.at(MAIN).orElseThrow())).containsExactly(id(bare, "c80"));
        }
    }

    @Test
    void a_base_that_moved_far_still_contains_its_former_head() {
        Path bare = history(30);
        try (JGitRepository repository = open(bare)) {
            String before = repository.fetch().at(MAIN).orElseThrow();
            add(
                    bare,
                    IntStream.rangeClosed(31, 50)
                            .mapToObj(n -> commit(MAIN, n, n == 31 ? "from " + before + "\n" : "", "file"))
                            .collect(Collectors.joining()));

            assertThat(repository.contains(repository.fetch().at(MAIN).orElseThrow(), before))
                    .isTrue();
        }
    }

    @Test
    void history_that_cannot_be_fetched_is_an_error_and_no_answer() {
        Path bare = history(30);
        String head;
        try (JGitRepository repository = open(bare)) {
            head = repository.fetch().at(MAIN).orElseThrow();
            down = true;
            assertThatThrownBy(() -> repository.contains(head, id(bare, "c20")))
                    .isInstanceOfAny(Unavailable.class, Stalled.class);
            down = false;
            assertThat(repository.contains(head, id(bare, "c20"))).isTrue();
        }
        try (JGitRepository restarted = open(bare)) {
            restarted.fetch();
            assertThat(restarted.contains(head, id(bare, "c2"))).isTrue();
        }
    }
}
