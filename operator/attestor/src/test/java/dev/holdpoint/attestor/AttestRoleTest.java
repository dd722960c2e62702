package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.reconcile.context.LedgerHeads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reconcile hands its entry to the writer of the ledger, and returns. */
@Tag("slow")
class AttestRoleTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private JGitRepository repository;
    private InfrastructureChange refused;
    private final List<Runnable> workers = new ArrayList<>();
    private int appends;

    @BeforeEach
    void open() {
        world = new ShopWorld(folder);
        repository = world.git.repository();
        refused = world.change(Phase.Refused);
        refused.getStatus().findings = List.of();
    }

    @AfterEach
    void close() {
        repository.close();
        world.close();
    }

    private AttestRole role() {
        GitLedger ledger = new GitLedger(repository, world.shop.root(), world.shop.key("attestor"));
        ledger.read(Optional.empty());
        return new AttestRole(
                new LedgerWriter.Parts(
                        new RoleDependencies(
                                        world.kube.client(),
                                        world.ports(),
                                        OperatorSignatures::good,
                                        Duration.ZERO,
                                        Runnable::run,
                                        Forges.NONE,
                                        Lister.uncached(world.kube.client()))
                                .with((delay, task) -> workers.add(task)),
                        world.changes(),
                        Observers.withoutForge(world, null),
                        Observers.steps(world, List.of()),
                        any -> {
                            appends++;
                            return ledger;
                        },
                        (spec, facts) -> world.ports().repositories().apply(spec),
                        new MemoryBudget(),
                        any -> {}),
                new AttestPerformer(world.ports(), List.of()),
                new StatusWriter(world.kube.client(), ShopWorld.CLOCK, (before, now) -> {}),
                new LinePlaces(world.changes(), ShopWorld.CLOCK),
                ShopWorld.CLOCK);
    }

    private long recorded() {
        return world.context(refused).history().proven().stream()
                .map(Proven::fact)
                .filter(ChangeRefused.class::isInstance)
                .count();
    }

    /** The controller says that the attestor is awaited, which is no news to anybody; the stack waits for it as well. */
    @Test
    void what_keeps_an_end_out_of_the_ledger_is_told_though_the_controller_has_the_word() {
        refused.getStatus().phase = Phase.Applied;
        role().trouble(refused, "the Git server refuses our password", true);
        assertThat(world.kube.client().v1().events().inAnyNamespace().list().getItems())
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.getReason()).isEqualTo("Alarm");
                    assertThat(event.getMessage())
                            .isEqualTo("the attestor cannot process this change: the Git server refuses our password");
                });
    }

    private InfrastructureChange another() {
        InfrastructureChange other = new InfrastructureChange();
        other.getMetadata().setNamespace("agents");
        other.getMetadata().setName("other");
        other.setSpec(refused.getSpec());
        other.setStatus(refused.getStatus());
        return world.kube.client().resource(other).create();
    }

    @Test
    void the_entries_of_all_waiting_changes_go_into_one_push() {
        AttestRole role = role();
        assertThat(List.of(refused, another(), refused)).map(role::reconcile).containsOnly(RequeueIntervals.IDLE);
        assertThat(recorded()).isZero();
        assertThat(workers).hasSize(1);

        workers.getFirst().run();

        assertThat(recorded()).isEqualTo(2);
        assertThat(appends).isOne();
        assertThat(LedgerHeads.of(world.context(refused).state()))
                .hasValue(world.context(refused).history().head());
    }

    @Test
    void a_change_that_was_deleted_meanwhile_gets_no_entry_and_stops_no_other() {
        AttestRole role = role();
        InfrastructureChange deleted = another();
        List.of(deleted, refused).forEach(role::reconcile);
        world.kube.client().resource(deleted).delete();

        workers.getFirst().run();

        assertThat(recorded()).isOne();
    }
}
