package dev.holdpoint.reconcile.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.app.main.ReleasedData;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.OutsideWrites;
import dev.holdpoint.core.ledger.Rejection;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ModuleAccess;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import dev.holdpoint.testing.Processes;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jgit.util.FS;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This version reads the repository of a release, set back to a moment at which a take-in or a rejection was open. */
final class OpenAtUpgradeTest {
    private static final ReleasedData LATEST = ReleasedData.of("2181a607");

    /** Staging's part of pull request 18. Ben rejected production's part in entry 99. */
    private static final String STAGING_MERGE = "9fb19356b62fcaeb4019c5a696d206a7acb41775";

    @TempDir
    Path folder;

    private ReleasedData release;
    private JGitRepository repository;

    @AfterEach
    void close() {
        repository.close();
    }

    /** Entry 64 ends the take-in, entry 71 applies another stack, and entry 79 applies pull request 12. */
    @Test
    void a_take_in_waits_until_its_pull_request_is_applied() throws IOException {
        open(LATEST);

        for (History history : withAndWithoutCheckpoint(upTo(78))) {
            assertThat(new TakeIns(history).awaited("orders")).containsExactly(12L);
            assertThat(OutsideWrites.of(history, "orders"))
                    .singleElement()
                    .satisfies(it -> assertThat(it.blocks())
                            .containsExactly("postgresql_role.rescue", "postgresql_role.standby"));
        }
        for (History history : withAndWithoutCheckpoint(upTo(79))) {
            assertThat(new TakeIns(history).awaited("orders")).isEmpty();
            assertThat(OutsideWrites.of(history, "orders")).isEmpty();
        }
    }

    @Test
    void a_rejection_blocks_a_later_revision_of_its_pull_request() throws IOException {
        open(LATEST);
        VoteContext revised = nextRound(roundOf(99), 18, "7664c9e");

        for (History history : withAndWithoutCheckpoint(upTo(100))) {
            assertThat(rejections(history, revised).blockers()).containsExactly("ben");
        }
    }

    /** The release approved this round in entry 102, and so took the rejected edit to production. */
    @Test
    void a_rejection_blocks_another_pull_request_whose_plan_has_its_edit() throws IOException {
        open(LATEST);
        VoteContext banner = roundOf(101);
        git("update-ref", RefNames.branchRef(banner.template().subject().id()), "f2c8f66");
        git("update-ref", "refs/heads/main", STAGING_MERGE);

        for (History history : withAndWithoutCheckpoint(upTo(101))) {
            assertThat(rejections(history, banner).named())
                    .filteredOn(Rejection::blocks)
                    .singleElement()
                    .satisfies(it -> {
                        assertThat(it.person()).isEqualTo("ben");
                        assertThat(it.pullRequest()).contains(18L);
                        assertThat(it.toRevert()).containsExactly(STAGING_MERGE);
                    });
        }
    }

    /** The new round has no stored plan, so it counts as acting on every resource. */
    @ParameterizedTest
    @MethodSource("dev.holdpoint.app.main.ReleasedData#all")
    void no_rejection_blocks_the_next_change_of_any_stack(ReleasedData any) throws IOException {
        open(any);
        Map<String, VoteContext> byStack = upTo(any.entries()).proven().stream()
                .flatMap(it -> it.poll().stream())
                .collect(Collectors.toMap(VoteContext::stack, it -> it, (earlier, later) -> later));
        assertThat(byStack).isNotEmpty();

        for (VoteContext last : byStack.values()) {
            VoteContext next = nextRound(last, 999, "main");
            assertThat(rejections(upTo(any.entries()), next).blockers())
                    .as(last.stack())
                    .isEmpty();
        }
    }

    private void open(ReleasedData data) throws IOException {
        release = data;
        // JGit probes the file system once, and must not do so while JUnit deletes the folder.
        FS.FileStoreAttributes.setBackground(false);
        FS.FileStoreAttributes.get(folder);
        Processes.must(
                folder,
                "git",
                "clone",
                "-q",
                "--mirror",
                data.file("ledger.bundle").toString(),
                "infra.git");
        git("update-ref", "refs/released", RefNames.LEDGER);
        repository = new JGitRepository(
                Files.createDirectory(folder.resolve("objects")),
                new GitRemote(
                        folder.resolve("infra.git").toUri().toString(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        GitRemote.Limits.USUAL));
    }

    /** Sets the ledger back to this entry, and verifies it. */
    private History upTo(int entry) {
        git("update-ref", RefNames.LEDGER, "refs/released~" + (release.entries() - entry));
        History history = new GitLedgerReader(
                        repository, Sha256.tryParse(release.root()).orElseThrow())
                .read(repository.fetch(), Optional.empty());
        assertThat(history.number()).isEqualTo(entry);
        return history;
    }

    /** A checkpoint of a year later drops everything that it may. */
    private List<History> withAndWithoutCheckpoint(History history) {
        Instant later = history.entries().getLast().time().plus(Duration.ofDays(365));
        Checkpoint checkpoint =
                Checkpoint.after(history, git("rev-parse", RefNames.LEDGER), CheckpointNeeds.since(later));
        History compacted =
                Chain.expecting(history.compacted(), later, List.of(checkpoint)).compacted();
        assertThat(compacted.entries()).hasSizeLessThan(history.entries().size());
        return List.of(history, compacted);
    }

    private VoteContext roundOf(int entry) {
        return upTo(entry).proven().getLast().poll().orElseThrow();
    }

    /** The first round of a new change of the same stack, whose commit follows {@code base}. */
    private VoteContext nextRound(VoteContext like, long pullRequest, String base) {
        String commit = git("commit-tree", "-p", base, "-m", "Next", base + "^{tree}");
        ApprovalStatement old = like.template();
        ApprovalStatement.Subject subject = new ApprovalStatement.Subject(
                "agents",
                "next",
                "a-new-uid",
                old.subject().repository(),
                old.subject().target(),
                commit);
        git("update-ref", RefNames.branchRef(subject.id()), commit);
        return new VoteContext(
                        new ApprovalStatement(
                                subject, 1, old.tier(), old.pins(), old.state(), old.actions(), old.expires(), 0),
                        commit,
                        like.stack(),
                        like.origin())
                .with(new RoundScope(Sha256.of(new byte[0]), Optional.of(pullRequest), 1));
    }

    /** As the roles work them out, with the settings that the ledger recorded. */
    private RoundRejections rejections(History history, VoteContext round) throws IOException {
        ApprovalStatement.Subject subject = round.template().subject();
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace(subject.namespace());
        change.getMetadata().setName(subject.name());
        change.setSpec(new ChangeSpec());
        ChangeRepository spec = new KubernetesSerialization()
                .unmarshal(Files.readString(release.file("crepo.json")), ChangeRepository.class);
        SettingsInForce settings = switch (SettingsVerifier.lastRecorded(round.stack(), spec, history)) {
            case SettingsVerifier.Finding.InForce<SettingsInForce>(var recorded) -> recorded;
            case SettingsVerifier.Finding.Missing<SettingsInForce>(var why) -> throw new AssertionError(why);
        };
        return RoundRejections.of(
                new ChangeContext(
                        change, settings, repository, repository.fetch(), null, history, null, ModuleAccess.NONE, null),
                round,
                new RevisionChain(
                        subject.uid(),
                        Set.of(),
                        Set.of(round.scope().flatMap(RoundScope::pullRequest).orElseThrow()),
                        Set.of(round.stack())),
                ReviewAnswers.NONE,
                history.entries().getLast().time());
    }

    private String git(String... arguments) {
        List<String> line = new ArrayList<>(List.of("git", "-c", "user.name=Ada", "-c", "user.email=ada@shop.example"));
        line.addAll(List.of(arguments));
        return Processes.must(folder.resolve("infra.git"), line.toArray(String[]::new))
                .strip();
    }
}
