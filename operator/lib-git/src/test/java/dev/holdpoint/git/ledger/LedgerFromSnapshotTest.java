package dev.holdpoint.git.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerFromSnapshotTest {

    private final MemoryRemote remote = new MemoryRemote();
    private Shop shop;
    private GitLedger writer;
    private LedgerReader reader;
    private Refs snapshot;

    @BeforeEach
    void readOnce(@TempDir Path folder) {
        shop = new Shop(folder);
        writer = new GitLedger(remote.open(), shop.root(), shop.key("attestor"));
        append(shop.founding());
        Repository source = remote.open();
        reader = new GitLedgerReader(source, shop.root());
        snapshot = source.fetch();
        reader.read(snapshot, Optional.empty());
    }

    private Optional<Sha256> append(List<Fact> facts) {
        return writer.append(
                        writer.read(Optional.empty()),
                        facts.stream()
                                .map(fact -> Ledger.Draft.of(Shop.NOW, fact))
                                .toList())
                .map(History::head);
    }

    @Test
    void refs_that_are_current_cost_no_fetch() {
        int before = remote.fetches;

        assertThat(reader.read(snapshot, Optional.empty()).number())
                .isEqualTo(shop.founding().size());
        assertThat(remote.fetches).isEqualTo(before);
    }

    @Test
    void a_head_that_was_pushed_a_moment_ago_is_no_alarm() {
        Optional<Sha256> head = append(List.of(shop.vote("ada", "approve", 1)));

        assertThat(head).hasValue(reader.read(snapshot, head).head());
        // The cached refs are now older than what was verified.
        assertThat(head).hasValue(reader.read(snapshot, Optional.empty()).head());
    }

    @Test
    void a_ledger_that_was_cut_is_one_and_is_never_covered_up() {
        String before = remote.refs.get(RefNames.LEDGER);
        Optional<Sha256> head = append(List.of(shop.vote("ada", "approve", 1)));
        reader.read(snapshot, head);
        remote.refs.put(RefNames.LEDGER, before);

        assertThatThrownBy(() -> reader.read(snapshot, Optional.empty()))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("rewritten");
    }
}
