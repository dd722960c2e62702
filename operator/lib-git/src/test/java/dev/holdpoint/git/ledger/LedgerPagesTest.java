package dev.holdpoint.git.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent in a loop makes a ledger that is larger than a role's memory, and has more files than one comparison tells. */
@Tag("slow")
@Tag("release")
class LedgerPagesTest {
    private static final int REFUSALS = 300;
    private static final int REVIEW = 4096;

    @TempDir
    private Path folder;

    private Shop shop;
    private final MemoryRemote remote = new MemoryRemote();
    private String founded;

    @BeforeEach
    void refused() {
        shop = new Shop(folder);
        GitLedger ledger = new GitLedger(remote.open(), shop.root(), shop.key("attestor"));
        History history = ledger.read(Optional.empty());
        for (Fact fact : shop.founding()) {
            history = ledger.append(history, Ledger.Draft.of(Shop.NOW, fact)).orElseThrow();
        }
        founded = commit();
        for (int i = 0; i < REFUSALS; i++) {
            ChangeRefused refusal = new ChangeRefused(
                    new ChangeEnded.Subject("agents/change-" + i, "uid-" + i, 1),
                    Shop.STACK,
                    Optional.empty(),
                    List.of("guarded"),
                    Optional.of(Enclosed.of(new byte[REVIEW])));
            history = ledger.append(history, Ledger.Draft.of(Shop.NOW, refusal)).orElseThrow();
        }
    }

    private String commit() {
        return remote.refs.get(RefNames.LEDGER);
    }

    private List<String> files(int most, Optional<String> before) {
        remote.most = most;
        List<String> files = new ArrayList<>();
        new LedgerPages(remote.open(), most)
                .read(
                        before,
                        commit(),
                        page -> page.stream().map(SignedEntry::file).forEach(files::add));
        return files;
    }

    @Test
    void never_more_than_a_part_of_it_is_held() {
        GitLedgerReader reader = new GitLedgerReader(remote.open(), shop.root());
        assertThat(reader.read(Optional.empty()).number())
                .isEqualTo(REFUSALS + shop.founding().size());
        assertThat(remote.mostHeld).isLessThan(REFUSALS * REVIEW / 2L);
    }

    @Test
    void of_more_files_than_are_told_at_once_none_is_forgotten() {
        List<String> all = files(Integer.MAX_VALUE, Optional.empty());
        assertThat(all).hasSize(REFUSALS + shop.founding().size()).isSorted();

        assertThat(files(100, Optional.empty())).isEqualTo(all);
        assertThat(files(100, Optional.of(founded)))
                .isEqualTo(all.subList(shop.founding().size(), all.size()));
    }

    @Test
    void an_entry_with_more_files_than_that_is_none() {
        SortedMap<String, TreeEntry> tree =
                new TreeMap<>(remote.commits.get(commit()).tree());
        for (int i = 0; i < 20; i++) {
            String path = "entries/00000001-settings/more-" + i;
            tree.put(path, new TreeEntry(path, TreeEntry.REGULAR, new byte[0]));
        }
        tree.remove(LedgerFolder.README);
        remote.refs.put(RefNames.LEDGER, remote.put(List.of(commit()), tree));

        assertThatThrownBy(() -> files(10, Optional.empty()))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("more than 10 files");
    }
}
