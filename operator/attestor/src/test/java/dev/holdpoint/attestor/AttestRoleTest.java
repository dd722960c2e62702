package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.StatusWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pass that is to append while another does so ends, and appends when it is woken. */
@Tag("slow")
class AttestRoleTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private JGitRepository repository;
    private InfrastructureChange refused;
    private final LedgerAppendQueue turns = new LedgerAppendQueue(change -> {}, change -> true, ShopWorld.CLOCK);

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
                Observers.withoutForge(world, null),
                Observers.performer(world, any -> ledger, List.of()),
                new StatusWriter(world.kube.client(), ShopWorld.CLOCK, (before, now) -> {}),
                turns,
                new LinePlaces(world.changes(), ShopWorld.CLOCK),
                ShopWorld.CLOCK);
    }

    private long recorded() {
        return world.context(refused).history().proven().stream()
                .map(Proven::fact)
                .filter(ChangeRefused.class::isInstance)
                .count();
    }

    @Test
    void it_waits_while_another_change_appends() {
        InfrastructureChange other = new InfrastructureChange();
        other.getMetadata().setUid("other");
        turns.take("infra", other, false);

        assertThat(role().reconcile(refused)).isEqualTo(RequeueIntervals.IDLE);
        assertThat(recorded()).isZero();

        turns.leave(other);
        role().reconcile(refused);
        assertThat(recorded()).isOne();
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

    @Test
    void it_gives_the_turn_back_whatever_happens() {
        role().reconcile(refused);
        InfrastructureChange other = new InfrastructureChange();
        other.getMetadata().setUid("other");

        assertThat(turns.take("infra", other, false)).isTrue();
    }
}
