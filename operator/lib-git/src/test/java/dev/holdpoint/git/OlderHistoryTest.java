package dev.holdpoint.git;

import static dev.holdpoint.git.ServedHistory.MAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.git.ServedHistory.Server;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.internal.storage.file.GC;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A role's shallow copy gives the answers of a full clone, whatever the server supports. */
@Tag("slow")
@Tag("release")
class OlderHistoryTest {
    private static final RefScope ROLE = RefScope.ofRole("main");
    private static final String AGENT = "refs/heads/agents/old";
    private static final String CHANGE = "refs/heads/holdpoint/payments/chg";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void concurrent_reads_of_a_tangled_history_agree_with_a_full_clone(Server server) throws Exception {
        try (ServedHistory git = new ServedHistory(folder, server);
                JGitRepository full = git.open("full", new RefScope(ROLE.names(), ROLE.prefixes()));
                JGitRepository role = git.open("role", ROLE);
                ExecutorService threads = Executors.newFixedThreadPool(4)) {
            Random random = new Random(7);
            git.base(1, 1);
            for (int n = 2; n <= 200; n++) {
                int side = 1 + random.nextInt(n - 1);
                git.commit(
                        MAIN,
                        n,
                        n % 5 == 0 && side < n - 2 ? List.of(n - 2, n - 1, side) : List.of(n % 5 == 4 ? side : n - 1),
                        "d" + n % 3 + "/f" + n % 7);
            }
            for (int n = 201; n <= 220; n++) {
                git.commit("refs/heads/modules/unrelated", n, List.of(), "d0/m");
            }
            git.commit(CHANGE, 221, List.of(50), "d1/c")
                    .commit("refs/heads/people/unseen", 222, List.of(9), "p")
                    .done();
            full.fetch();
            role.fetch();

            List<Function<Repository, Object>> questions = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                String one = git.id(221 - random.nextInt(1 + 5 * i));
                String other = git.id(221 - random.nextInt(1 + 5 * i));
                questions.add(it -> it.contains(one, other));
                questions.add(it -> it.contains(one, one) ? filesOf(it, one) : "absent");
                questions.add(it -> Set.copyOf(it.mergeBases(one, other)));
                questions.add(it -> it.contains(one, one) && it.contains(other, other)
                        ? List.of(it.emails(one, other), it.touched(one, other), it.renames(one, other))
                        : "absent");
            }
            questions.add(it -> it.contains(git.id(222), git.id(9)));
            questions.add(it -> it.fetch());
            List<Future<Object>> answers = questions.stream()
                    .map(question -> threads.submit(() -> question.apply(role)))
                    .toList();

            for (int i = 0; i < questions.size(); i++) {
                assertThat(answers.get(i).get())
                        .as("question %d", i)
                        .isEqualTo(questions.get(i).apply(full));
            }
        }
    }

    private static List<String> filesOf(Repository repository, String commit) {
        return repository.tree(commit, "").stream()
                .map(file -> new String(file.content(), StandardCharsets.UTF_8))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void commits_on_new_old_and_untrusted_parents_are_pushed_whole(Server server) {
        try (ServedHistory git = new ServedHistory(folder, server);
                JGitRepository role = git.open("role", ROLE)) {
            for (int n = 1; n <= 100; n++) {
                git.commit(MAIN, n, List.of(), "a/file", "b/file", "c/file");
            }
            git.commit(AGENT, 500, List.of(80), "a/edit").done();
            Refs refs = role.fetch();
            long before = git.objectsIn("infra.git");

            String change = push(git, role, CHANGE, Optional.empty(), write(role, git.id(100)));
            assertThat(git.objectsIn("infra.git"))
                    .as("a commit, its tree and a file")
                    .isEqualTo(before + 3);

            role.bring(refs, AGENT);
            push(git, role, AGENT, Optional.of(git.id(500)), write(role, git.id(500)));
            push(git, role, CHANGE + "-old", Optional.empty(), write(role, git.id(40)));
            push(git, role, CHANGE + "-merge", Optional.empty(), write(role, write(role, change), git.id(20)));
            push(git, role, CHANGE + "-same", Optional.empty(), git.id(10));

            git.base(101, 110).done();
            push(git, role, CHANGE + "-behind", Optional.empty(), write(role, git.id(99)));
            git.git("fsck", "--full");
        }
    }

    private static String write(Repository repository, String... parents) {
        CommitDraft.Ident who = new CommitDraft.Ident("H", "h@example.com");
        return repository.write(new CommitDraft(
                List.of(parents),
                Optional.of(parents[0]),
                new TreeMap<>(Map.of(
                        "new", new CommitDraft.FileWrite.Put(parents[0].getBytes(StandardCharsets.UTF_8), 0100644))),
                who,
                who,
                Instant.ofEpochSecond(1_700_010_000),
                "Edit\n",
                Optional.empty()));
    }

    private static String push(ServedHistory git, Repository from, String ref, Optional<String> seen, String commit) {
        assertThat(from.push(List.of(new RefMove(ref, seen, Optional.of(commit)))))
                .isEqualTo(new PushResult.Done());
        assertThat(git.git("rev-parse", ref)).isEqualTo(commit);
        return commit;
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "PARTIAL_CLONE_PROTOCOL_2"})
    void the_base_branch_jumps_is_repacked_and_is_rewritten(Server server) throws Exception {
        try (ServedHistory git = new ServedHistory(folder, server);
                JGitRepository role = git.open("role", ROLE)) {
            git.base(1, 30).done();
            role.fetch();
            assertThat(role.contains(git.id(30), "1".repeat(40))).isFalse();
            git.base(31, 130).done();
            role.fetch();
            try (FileRepository copy = new FileRepository(folder.resolve("role").toFile())) {
                new GC(copy).gc().get();
            }

            assertThat(role.contains(git.id(130), git.id(30))).isTrue();
            assertThat(filesOf(role, git.id(40))).containsExactly("version 40 of file\n");

            git.base(131, 400).done();
            role.fetch();
            git.commit(MAIN, 401, List.of(120), "file").done();
            role.fetch();

            assertThat(role.contains(git.id(401), git.id(400))).isFalse();
            assertThat(role.contains(git.id(401), git.id(2))).isTrue();
            // No author is ever left out. The deepened copy has the lost commits, and the other can no longer fetch
            // them.
            if (server == Server.PLAIN) {
                assertThat(role.emails(git.id(401), git.id(400))).hasSize(280);
            } else {
                assertThatThrownBy(() -> role.emails(git.id(401), git.id(400))).isInstanceOf(Stalled.class);
            }
        }
    }

    /** The server sends no commit for them, because it takes the base branch's history to be here. */
    @Test
    void untrusted_refs_may_point_into_history_that_was_not_fetched() {
        try (ServedHistory git = new ServedHistory(folder, Server.PARTIAL_CLONE);
                JGitRepository role = git.open("role", ROLE)) {
            git.base(1, 30).tag("holdpoint/payments/chg/r1/ann/1", 10).done();
            git.git("update-ref", AGENT, git.id(20));
            Refs refs = role.fetch();

            assertThat(role.tags(refs, "refs/tags/holdpoint/")).hasSize(1);
            assertThat(role.holding(refs, AGENT, git.id(15))).isEqualTo(new UntrustedRef.Here(git.id(15)));
            assertThat(role.holding(refs, AGENT, git.id(25))).isInstanceOf(UntrustedRef.Missing.class);
            assertThat(filesOf(role, git.id(20))).containsExactly("version 20 of file\n");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "PARTIAL_CLONE"})
    void history_that_cannot_be_fetched_is_an_error_and_no_answer(Server server) {
        try (ServedHistory git = new ServedHistory(folder, server)) {
            git.base(1, 30).done();
            try (JGitRepository role = git.open("role", ROLE)) {
                role.fetch();
                git.down = true;
                assertThatThrownBy(() -> role.contains(git.id(30), git.id(20)))
                        .isInstanceOfAny(Unavailable.class, Stalled.class);
                git.down = false;
                assertThat(role.contains(git.id(30), git.id(20))).isTrue();
            }
            try (JGitRepository restarted = git.open("role", ROLE)) {
                restarted.fetch();
                assertThat(restarted.contains(git.id(30), git.id(2))).isTrue();
            }
        }
    }
}
