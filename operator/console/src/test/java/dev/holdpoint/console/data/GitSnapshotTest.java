package dev.holdpoint.console.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GitSnapshotTest {

    @Test
    void reviews_before_and_after_a_checkpoint_are_shown(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.append(git.shop.founding().toArray(Fact[]::new));
        git.append(refused("old"), refused("older than the checkpoint"));
        git.checkpoint(Shop.NOW.plusSeconds(1));
        git.append(refused("new"));

        try (JGitRepository repository = git.repository()) {
            History ledger = new GitLedgerReader(repository, git.shop.root()).read(Optional.empty());
            GitSnapshot snapshot = new GitSnapshot(
                    Optional.of(new GitSnapshot.Fetched(repository, repository.fetch(), ledger, Shop.NOW)),
                    Optional.empty());

            assertThat(snapshot.entries().stream().flatMap(it -> snapshot.reviewInLedger(it.entry()).stream()))
                    .containsExactly("old", "older than the checkpoint", "new");
        }
    }

    private static Fact refused(String review) {
        return new ChangeRefused(
                new ChangeEnded.Subject("agents/change", review, 1),
                Shop.STACK,
                Optional.empty(),
                List.of("guarded"),
                Optional.of(Enclosed.of(review.getBytes(StandardCharsets.UTF_8))));
    }
}
