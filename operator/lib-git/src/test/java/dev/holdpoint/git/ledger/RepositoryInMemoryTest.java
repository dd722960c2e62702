package dev.holdpoint.git.ledger;

import dev.holdpoint.ports.git.Repository;

/** The remote that the ledger's own tests stand on. */
class RepositoryInMemoryTest implements RepositoryContract {
    private final MemoryRemote remote = new MemoryRemote();

    @Override
    public Repository open() {
        return remote.open();
    }
}
