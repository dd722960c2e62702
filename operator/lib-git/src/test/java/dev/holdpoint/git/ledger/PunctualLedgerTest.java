package dev.holdpoint.git.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An entry cannot be taken back, so a clock that is ahead writes none. */
class PunctualLedgerTest {
    @TempDir
    private Path folder;

    private Shop shop;
    private final MemoryRemote remote = new MemoryRemote();
    private Optional<Instant> there = Optional.of(Shop.NOW);
    private Ledger ledger;

    @BeforeEach
    void ledger() {
        shop = new Shop(folder);
        ledger = new PunctualLedger(new GitLedger(remote.open(), shop.root(), shop.key("attestor")), () -> there);
    }

    private Optional<History> append(Instant now) {
        return ledger.append(
                ledger.read(Optional.empty()),
                Ledger.Draft.of(now, shop.founding().getFirst()));
    }

    @Test
    void a_minute_is_no_matter_and_a_clock_behind_neither() {
        assertThat(append(Shop.NOW.plusSeconds(60))).isPresent();
        there = Optional.of(Shop.NOW.plusSeconds(86_400));
        assertThat(ledger.append(
                        ledger.read(Optional.empty()),
                        Ledger.Draft.of(Shop.NOW, shop.founding().get(1))))
                .isPresent();
    }

    @Test
    void more_needs_an_administrator() {
        assertThatThrownBy(() -> append(Shop.NOW.plusSeconds(61)))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("the clock of the attestor's node is ahead")
                .hasMessageContaining("NTP");
        assertThat(remote.refs).isEmpty();
    }

    @Test
    void who_does_not_know_the_time_writes_nothing() {
        there = Optional.empty();
        assertThatThrownBy(() -> append(Shop.NOW)).isInstanceOf(Stalled.class).hasMessageContaining("Date");
        assertThat(remote.refs).isEmpty();
    }
}
