package dev.holdpoint.git.ledger;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** A repository made by real git, with the adapter that the roles have. */
@Tag("slow")
class LedgerOnGitTest implements LedgerContract {
    private OnGit remote;

    @BeforeEach
    void open(@TempDir Path folder) {
        remote = new OnGit(new GitShop(folder), new ArrayList<>());
    }

    @AfterEach
    void close() {
        remote.clones().forEach(JGitRepository::close);
    }

    @Override
    public Remote remote() {
        return remote;
    }

    private record OnGit(GitShop git, List<JGitRepository> clones) implements Remote {
        @Override
        public Shop shop() {
            return git.shop;
        }

        @Override
        public Repository open() {
            clones.add(git.repository());
            return clones.getLast();
        }

        @Override
        public Optional<String> branch() {
            String refs = Processes.must(git.server, "git", "for-each-ref", "--format=%(objectname)", RefNames.LEDGER);
            return Optional.of(refs.strip()).filter(commit -> !commit.isEmpty());
        }

        @Override
        public void move(Optional<String> to) {
            if (to.isPresent()) {
                Processes.must(git.server, "git", "update-ref", RefNames.LEDGER, to.get());
            } else {
                Processes.must(git.server, "git", "update-ref", "-d", RefNames.LEDGER);
            }
        }
    }
}
