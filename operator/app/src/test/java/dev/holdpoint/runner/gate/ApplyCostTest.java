package dev.holdpoint.runner.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.EntryKind;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Derivation;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.runner.ApplyGate;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the pushes, fetches and derivations between an approval and the start of the engine. */
@Tag("slow")
@Tag("release")
class ApplyCostTest {

    private final AtomicInteger derivations = new AtomicInteger();
    private final AtomicInteger fetches = new AtomicInteger();
    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void published(@TempDir Path folder) {
        Derivation real = new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules());
        world = new ShopWorld(folder, ShopAtWork.then(Derivation.class, real, "derive", derivations::incrementAndGet));
        shop = new ShopAtWork(world);
        shop.publish();
        world.git.atServer("config", "core.logAllRefUpdates", "always");
        shop.vote("ada", 1, "approve");
        shop.attest();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ApplyGate.Opening open(Ports ports) {
        RunApi.Assignment assignment = shop.assignment();
        derivations.set(0);
        return shop.open(ports, assignment, () -> {});
    }

    private Ports counted(StateStore states) {
        Repository repository = ShopAtWork.then(
                Repository.class,
                world.ports().repositories().apply(world.repository()),
                "fetch",
                fetches::incrementAndGet);
        return shop.pod(repository, new GitLedgerReader(repository, world.shop.root()), states);
    }

    @Test
    void the_last_approval_and_its_order_are_one_push() {
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);
        assertThat(world.context(shop.change()).history().entries())
                .extracting(Entry::kind)
                .endsWith(EntryKind.VOTE, EntryKind.APPROVED);
        assertThat(world.git.atServer("reflog", "show", RefNames.LEDGER).lines())
                .hasSize(1);
    }

    @Test
    void the_gate_fetches_once_before_the_lock_and_once_under_it_and_derives_once() {
        shop.name(ShopAtWork.POD);

        assertThat(open(counted(world.ports().stateStore()))).isInstanceOf(ApplyGate.Opening.Go.class);
        assertThat(fetches).hasValue(2);
        assertThat(derivations).hasValue(1);
    }

    @Test
    void a_gate_that_waits_to_be_named_fetches_once_more() {
        AtomicInteger reads = new AtomicInteger();
        StateStore states = ShopAtWork.then(StateStore.class, world.ports().stateStore(), "find", () -> {
            if (reads.incrementAndGet() == 5) {
                shop.name(ShopAtWork.POD);
            }
        });

        assertThat(open(counted(states))).isInstanceOf(ApplyGate.Opening.Go.class);
        assertThat(fetches).hasValue(3);
    }
}
