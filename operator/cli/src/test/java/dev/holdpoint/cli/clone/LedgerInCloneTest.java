package dev.holdpoint.cli.clone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read a clone still see the entries that checkpoints left out. */
@Tag("slow")
class LedgerInCloneTest {

    @TempDir
    private Path folder;

    private GitShop git;
    private Sha256 old;

    @BeforeEach
    void twoCheckpoints() {
        git = new GitShop(folder);
        git.append(git.shop.founding().toArray(Fact[]::new));
        old = git.append(ended("first")).head();
        git.append(ended("second"));
        git.checkpoint(Shop.NOW.plusSeconds(1));
        git.append(ended("third"));
        git.checkpoint(Shop.NOW.plusSeconds(2));
    }

    private static Fact ended(String name) {
        return new ChangeEnded(
                ChangeEnded.End.EXPIRED,
                new ChangeEnded.Subject("agents/" + name, name, 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    private static LedgerInClone in(Path path) {
        Clone clone = new Clone(path);
        return new LedgerInClone(clone, clone.ledger("origin").orElseThrow());
    }

    @Test
    void all_entries_are_replayed_and_searched() throws Clone.Odd {
        Path clone = git.clone("audit");
        LedgerProof proof = new LedgerProof(Optional.of(git.shop.root()));

        assertThat(in(clone).prove(proof, Optional.of(old)))
                .isInstanceOfSatisfying(
                        LedgerProof.Result.Sound.class,
                        sound -> assertThat(sound.history().proven()).hasSize(9));
        assertThat(in(clone).prove(proof, Optional.of(Sha256.of(new byte[0]))))
                .isInstanceOf(LedgerProof.Result.Broken.class);
        assertThat(in(clone).grep("^Change: "))
                .containsExactlyInAnyOrder("Change: agents/first", "Change: agents/second", "Change: agents/third");
        assertThat(new ChangeRemote(new Clone(clone), "origin").roster())
                .hasValueSatisfying(roster -> assertThat(roster.person("ada")).isPresent());
    }

    @Test
    void a_shallow_clone_is_told_what_to_fetch() {
        Processes.must(
                folder,
                "git",
                "clone",
                "-q",
                "--depth=1",
                "-b",
                "holdpoint-ledger",
                git.server.toUri().toString(),
                "shallow");

        assertThatThrownBy(
                        () -> in(folder.resolve("shallow")).prove(new LedgerProof(Optional.empty()), Optional.empty()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("git fetch --unshallow");
    }
}
