package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.RunReports;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the attestor sees of a round that lies before the reviewers. */
@Tag("slow")
@Tag("release")
class AttestObserverTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        change = world.change(Phase.AwaitingApproval);
        world.branch(change);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private AttestSnapshot snapshot() {
        AttestorDependencies parts = new AttestorDependencies(
                world.branches(),
                new RoundReader(world.ports(), new RenderCache()),
                new RunReports(),
                new RoundJudge(OperatorSignatures::good),
                new StopRequests(Forges.NONE, world.changes(), ShopWorld.CLOCK));
        return Observers.withoutForge(world, parts)
                .observe(change, world.ports())
                .snapshot();
    }

    private void planMadeAt(String ledgerHead) {
        InfrastructurePlan plan = world.plan(change, "a plan");
        plan.getSpec().ledger = ledgerHead;
        ChangeContext context = world.context(change);
        plan.getSpec().inputs = RoundReader.inputs(
                        context, world.branches().of(context).standing().orElseThrow(), plan)
                .hex();
        world.kube.client().resource(plan).update();
    }

    @Test
    void a_ledger_that_contains_the_head_that_the_votes_name_lets_the_round_stand() {
        planMadeAt(world.context(change).history().entries().get(1).digest().hex());

        assertThat(snapshot()).isInstanceOf(AttestSnapshot.Unrendered.class);
    }

    @Test
    void so_does_one_that_had_no_entry_yet() {
        planMadeAt(Entry.ROOT.hex());

        assertThat(snapshot()).isInstanceOf(AttestSnapshot.Unrendered.class);
    }

    @Test
    void a_ledger_without_that_head_is_an_older_one_or_another() {
        planMadeAt("ab".repeat(32));

        assertThat(snapshot())
                .isInstanceOfSatisfying(
                        AttestSnapshot.Uncountable.class,
                        it -> assertThat(it.why())
                                .isEqualTo("the ledger does not contain the head that the plan was made at"));
    }
}
