package dev.holdpoint.git.ledger;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The remote that the ledger's own tests stand on. */
class LedgerInMemoryTest implements LedgerContract {
    private Remote remote;

    @BeforeEach
    void open(@TempDir Path keys) {
        remote = new InMemory(new Shop(keys), new MemoryRemote());
    }

    @Override
    public Remote remote() {
        return remote;
    }

    private record InMemory(Shop shop, MemoryRemote server) implements Remote {
        @Override
        public Repository open() {
            return server.open();
        }

        @Override
        public Optional<String> branch() {
            return Optional.ofNullable(server.refs.get(RefNames.LEDGER));
        }

        @Override
        public void move(Optional<String> to) {
            to.ifPresentOrElse(
                    commit -> server.refs.put(RefNames.LEDGER, commit), () -> server.refs.remove(RefNames.LEDGER));
        }
    }
}
