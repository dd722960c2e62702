package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.LargeLedger;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.internal.storage.file.GC;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A role's shallow copy of a ledger that real Git serves. */
@Tag("slow")
@Tag("release")
class LedgerCopyTest {

    private Path folder;
    private GitShop git;
    private SshGit server;
    private GitRemote remote;
    private History founded;
    private History written;

    @BeforeEach
    void serve(@TempDir Path temporary) {
        folder = temporary;
        git = new GitShop(folder);
        founded = git.append(git.shop.founding().toArray(Fact[]::new));
        written = new LargeLedger(founded, git.shop.key("attestor"), Map.of("ada", git.shop.key("ada")))
                .append(git.server, List.of(Shop.STACK), 270, true);
        server = new SshGit(folder.resolve("ssh"), (user, command) -> command, "ed25519");
        remote = new GitRemote(
                server.url(git.server),
                Optional.empty(),
                Optional.of(server.hostKey("ed25519")),
                Optional.of(server.user("attestor")),
                GitRemote.Limits.USUAL);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private JGitRepository role(String name) {
        return new JGitRepository(folder.resolve(name), remote, RefScope.ofRole("main"));
    }

    private GitLedger ledger(JGitRepository repository) {
        return new GitLedger(repository, git.shop.root(), git.shop.key("attestor"));
    }

    private long commits(String copy) {
        return Processes.must(folder.resolve(copy), "git", "cat-file", "--batch-all-objects", "--batch-check")
                .lines()
                .filter(line -> line.contains(" commit "))
                .count();
    }

    private History append(GitLedger ledger, int entries) {
        History history = ledger.read(Optional.empty());
        return ledger.append(
                        history,
                        IntStream.range(0, entries)
                                .mapToObj(i -> Ledger.Draft.of(
                                        Shop.NOW,
                                        new ChangeEnded(
                                                ChangeEnded.End.EXPIRED,
                                                new ChangeEnded.Subject("agents/change", history.number() + "-" + i, 1),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                "")))
                                .toList())
                .orElseThrow();
    }

    @Test
    void roles_start_with_a_few_commits_and_go_on_across_appends_checkpoints_and_repacking() throws Exception {
        try (JGitRepository attestor = role("attestor");
                JGitRepository operator = role("operator")) {
            GitLedger writer = ledger(attestor);
            GitLedger reader = ledger(operator);
            assertThat(reader.read(Optional.of(written.head())).entries()).isEqualTo(written.entries());
            assertThat(operator.contains("1".repeat(40), "2".repeat(40))).isFalse();
            assertThat(commits("operator")).isZero();
            assertThat(commits("operator/ledger")).isEqualTo(4);

            append(writer, 9);
            assertThat(writer.checkpoint(Shop.NOW.plusSeconds(1), CheckpointNeeds.since(Shop.NOW.plusSeconds(1))))
                    .isPresent();
            assertThat(append(writer, 2).entries())
                    .isEqualTo(reader.read(Optional.empty()).entries());
            for (String role : List.of("attestor", "operator")) {
                try (FileRepository copy =
                        new FileRepository(folder.resolve(role + "/ledger").toFile())) {
                    new GC(copy).gc().get();
                }
            }

            assertThat(append(writer, 1).head())
                    .isEqualTo(reader.read(Optional.empty()).head());
            assertThat(commits("operator/ledger")).isLessThan(64);
        }
    }

    @Test
    void older_entries_are_fetched_when_they_are_read_and_a_rollback_is_refused() {
        try (JGitRepository repository = role("attestor")) {
            GitLedger ledger = ledger(repository);
            assertThat(ledger.newestFirst().map(Entry::number))
                    .hasSize((int) written.number())
                    .endsWith(1L);
            append(ledger, 1);
            git.atServer("update-ref", RefNames.LEDGER, RefNames.LEDGER + "~40");

            assertThatThrownBy(() -> ledger.read(Optional.empty()))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("rewritten");
        }
        try (JGitRepository restarted = role("restarted")) {
            assertThatThrownBy(() -> ledger(restarted).read(Optional.of(written.head())))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("rolled back");
        }
    }
}
