package dev.holdpoint.git.ledger;

import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.SshGit;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.testing.GitShop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The adapter that the roles have, on real git behind a real SSH server. */
@Tag("slow")
@Tag("release")
class RepositoryOverSshTest implements RepositoryContract {
    private final List<JGitRepository> clones = new ArrayList<>();
    private Path folder;
    private GitShop shop;
    private SshGit server;

    @BeforeEach
    void make(@TempDir Path temporary) {
        folder = temporary;
        shop = new GitShop(folder);
        server = new SshGit(folder.resolve("ssh"), SshGit.Shell.open(), "ed25519");
    }

    @AfterEach
    void close() {
        clones.forEach(JGitRepository::close);
        server.close();
    }

    @Override
    public Repository open() {
        clones.add(
                new JGitRepository(folder.resolve("clone-" + clones.size()), server.remote(shop.server, "operator")));
        return clones.getLast();
    }
}
