package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.admin.SettingsCommand;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.LedgerInClone;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Decided;
import dev.holdpoint.core.ledger.EditSearch;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.RejectionRules;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.settings.audit.DecisionAudit;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A ledger and signed settings that each released version wrote still verify. */
final class ReleasedDataTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("dev.holdpoint.app.main.ReleasedData#all")
    void the_ledger_verifies(ReleasedData release) {
        cloneLedger(release);
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo",
                folder.resolve("clone").toString(),
                "--root",
                release.root(),
                "--head",
                release.head());

        assertThat(verified.exit()).as(verified.output()).isZero();
        assertThat(verified.output()).contains(release.entries() + " entries");
    }

    /** The release's attestor key is not at hand, so the checkpoint is not signed. */
    @ParameterizedTest
    @MethodSource("dev.holdpoint.app.main.ReleasedData#all")
    void a_checkpoint_carries_every_entry_of_the_ledger_unchanged(ReleasedData release) throws Clone.Odd {
        cloneLedger(release);
        Clone clone = new Clone(folder.resolve("clone"));
        String commit = clone.ledger("origin").orElseThrow();
        var proven = (LedgerProof.Result.Sound)
                new LedgerInClone(clone, commit).prove(new LedgerProof(Optional.empty()), Optional.empty());
        History old = proven.history();
        Checkpoint checkpoint = Checkpoint.after(old, commit, CheckpointNeeds.since(Instant.EPOCH));

        History after = Chain.expecting(old.compacted(), Instant.EPOCH, List.of(checkpoint));

        assertThat(after.entries()).startsWith(old.entries().toArray(Entry[]::new));
        assertThat(DecisionAudit.of(after, proven.settings())).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.holdpoint.app.main.ReleasedData#all")
    void signed_settings_verify(ReleasedData release) {
        for (String file : List.of("istk.json", "crepo.json", "chpol.json", "dguard.json", "roster.json")) {
            Cli verified = verify(release, release.file(file));

            assertThat(verified.exit()).as(verified.output()).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.holdpoint.app.main.ReleasedData#all")
    void an_edited_stack_does_not_verify(ReleasedData release) throws IOException {
        String signed = Files.readString(release.file("istk.json"));
        String edited = signed.replaceFirst("(\"path\"\\s*:\\s*\")", "$1other/");
        assertThat(edited).isNotEqualTo(signed);

        Cli verified = verify(release, Files.writeString(folder.resolve("istk.json"), edited));

        assertThat(verified.exit()).as(verified.output()).isEqualTo(4);
    }

    /** That release applied a change after a rebase had ended its rejection, so the edit is on the base branch and was never lifted. */
    @Test
    void the_ignored_rejection_of_an_old_release_blocks_no_other_pull_request() throws Clone.Odd {
        cloneLedger(ReleasedData.of("646d7d61"));
        Clone clone = new Clone(folder.resolve("clone"));
        var proven = (LedgerProof.Result.Sound)
                new LedgerInClone(clone, clone.ledger("origin").orElseThrow())
                        .prove(new LedgerProof(Optional.empty()), Optional.empty());
        List<VoteContext> rejected = proven.history().proven().stream()
                .filter(it -> it.fact() instanceof Decided decided && decided.decision() == Decision.REJECT)
                .flatMap(it -> it.poll().stream())
                .toList();

        assertThat(rejected)
                .isNotEmpty()
                .allSatisfy(round -> assertThat(new RejectionRules(
                                        new Rejections(proven.history().proven()),
                                        round.with(new RoundScope(Sha256.of(new byte[0]), Optional.of(999L), 1)),
                                        new RevisionChain("", Set.of(), Set.of(999L), Set.of(round.stack())),
                                        () -> PlannedResources.ANY,
                                        (files, commits) -> new EditSearch.Found(commits, true),
                                        proven.settings()
                                                .rosterAt(Long.MAX_VALUE)
                                                .orElseThrow())
                                .concerning(Instant.EPOCH))
                        .isEmpty());
    }

    private void cloneLedger(ReleasedData release) {
        Processes.must(
                folder,
                "git",
                "clone",
                "-q",
                "-b",
                "main",
                release.file("ledger.bundle").toString(),
                "clone");
    }

    private static Cli verify(ReleasedData release, Path file) {
        return Cli.run(
                new SettingsCommand(),
                "verify",
                "-f",
                file.toString(),
                "--roster",
                release.file("roster.json").toString());
    }
}
