package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.kubernetes.storage.KubePlans;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.retention.KubeRetention;
import dev.holdpoint.testing.MovingClock;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long the plans of a change are there, and what happens where there is no place for another. */
@Tag("slow")
@Tag("release")
class KeptPlansTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private List<InfrastructurePlan> kept() {
        MovingClock clock = new MovingClock();
        KubeRetention retention = new KubeRetention(world.kube.client(), clock, 200_000_000);
        retention.look();
        clock.pass(KubeRetention.GRACE);
        retention.look();
        return world.kube
                .client()
                .resources(InfrastructurePlan.class)
                .inNamespace("holdpoint-state")
                .list()
                .getItems();
    }

    /** The attestor finds the order of an ended change by its plan, so it goes when both roles are done with it. */
    @Test
    void a_plan_is_there_until_the_end_of_its_change_stands_in_the_ledger() {
        shop.approve();
        assertThat(kept()).hasSize(1);

        shop.withdraw();
        shop.control();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Withdrawn);
        assertThat(kept()).hasSize(1);

        shop.attest();
        assertThat(kept()).as("the operator has not seen it yet").hasSize(1);

        shop.control();
        assertThat(kept()).isEmpty();
    }

    @Test
    void a_role_that_looks_again_misses_nothing_when_the_plan_is_gone() {
        shop.approve();
        shop.withdraw();
        shop.control();
        shop.attest();
        shop.control();
        ChangeStatus before = shop.change().getStatus();
        String ledger = world.git.atServer("rev-parse", "holdpoint-ledger");
        assertThat(kept()).isEmpty();

        ShopAtWork restarted = new ShopAtWork(world);
        restarted.control();
        restarted.attest();
        assertThat(shop.change().getStatus()).usingRecursiveComparison().isEqualTo(before);
        assertThat(world.git.atServer("rev-parse", "holdpoint-ledger")).isEqualTo(ledger);
    }

    private void fill() {
        InfrastructurePlan plan = new InfrastructurePlan();
        plan.getMetadata().setNamespace("holdpoint-state");
        plan.getMetadata().setName("somebody-elses");
        PlanSpec spec = new PlanSpec();
        spec.change = new ChangeRef();
        spec.size = 100_000_000L;
        spec.secrets = List.of();
        plan.setSpec(spec);
        world.kube.client().resource(plan).create();
    }

    @Test
    void where_there_is_no_place_for_a_plan_none_is_made_and_the_change_says_who_must_act() {
        fill();
        world.change(Phase.Pending);
        shop.control();

        ChangeStatus status = shop.change().getStatus();
        assertThat(world.runs.started).isEmpty();
        assertThat(status.phase).isEqualTo(Phase.Planning);
        assertThat(status.message).contains("no plan is made", "may take 100", "withdraw", "custodyMegabytes");
        assertThat(status.nextActor).isEqualTo("platform");
    }

    @Test
    void a_plan_that_comes_when_the_place_is_gone_is_not_stored_and_the_next_attempt_says_why() {
        world.change(Phase.Pending);
        shop.control();
        RunReports reports = new RunReports();
        Ports full = shop.with(
                new KubePlans(world.kube.client(), Cipher.NONE, new PlanShare(0)),
                world.ports().stateStore());
        RunApi desk = new ControllerRunApi(
                full,
                world.changes(),
                world.branches(),
                world.shop.key("ada"),
                new RunApiDependencies(new RenderCache(), reports, change -> {}));
        RunPod pod = new RunPod(RunKind.PLAN, "a-namespace", "a-pod", "a-pod-uid", "plan-1", ShopWorld.UID, 1);
        assertThat(desk.assignment(pod)).isPresent();

        assertThat(desk.deliver(pod, new RunApi.Delivery.Plan(new byte[] {1}, "")))
                .isEqualTo(Receipt.UNWANTED);
        assertThat(kept()).isEmpty();
        Optional<Runs.Observation> run = world.runs.find(RunKind.PLAN, RunRoles.OPERATOR, ShopWorld.UID, 1);
        assertThat(reports.undelivered(run, RunKind.PLAN, world.shop.root(), Shop.NOW))
                .isInstanceOfSatisfying(
                        Run.Vanished.class, it -> assertThat(it.why()).contains("custodyMegabytes"));
    }
}
