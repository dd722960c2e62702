package dev.holdpoint.git.ledger;

import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.testing.GitShop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The adapter that the roles have, on a repository made by real git. */
class RepositoryOnGitTest implements RepositoryContract {
    private final List<JGitRepository> clones = new ArrayList<>();
    private GitShop shop;

    @BeforeEach
    void make(@TempDir Path folder) {
        shop = new GitShop(folder);
    }

    @AfterEach
    void close() {
        clones.forEach(JGitRepository::close);
    }

    @Override
    public Repository open() {
        clones.add(shop.repository());
        return clones.getLast();
    }
}
