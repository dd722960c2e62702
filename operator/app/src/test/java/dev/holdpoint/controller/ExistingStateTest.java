package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.flow.ImportStatus;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stack with {@code existingState} plans nothing but its import until it has a state. */
final class ExistingStateTest {
    private ShopWorld world;
    private ShopAtWork roles;

    @BeforeEach
    void open(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().existingState = "shop/terraform.tfstate";
            }
        };
        world = new ShopWorld(git);
        roles = new ShopAtWork(world);
        world.change(Phase.Pending);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void assertWaits(String actor, String... message) {
        roles.control();
        assertThat(roles.change().getStatus().message).contains(message);
        assertThat(roles.change().getStatus().nextActor).isEqualTo(actor);
        assertThat(world.runs.started).isEmpty();
    }

    private InfrastructureChange anImport(String name, Phase phase, String actor) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName(name);
        change.setSpec(new ChangeSpec());
        change.getSpec().stacks = List.of(Shop.STACK);
        change.getSpec().source.state = new StateSource();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().nextActor = actor;
        return world.kube.client().resource(change).create();
    }

    @Test
    void a_change_waits_for_each_step_of_the_import_and_then_plans() {
        anImport("refused", Phase.Refused, "requester");
        assertWaits(
                "platform", "`holdpoint state import shop-prod shop/terraform.tfstate`", "remove spec.existingState");

        InfrastructureChange open = anImport("import", Phase.AwaitingApproval, "approvers");
        assertWaits("holdpoint", "as soon as agents/import has imported");
        roles = new ShopAtWork(world, Shop.NOW.plusSeconds(60));
        assertWaits("platform", "`holdpoint status agents/import`");

        open.getStatus().phase = Phase.Approved;
        open.getStatus().nextActor = "holdpoint";
        world.kube.client().resource(open).updateStatus();
        assertWaits("holdpoint", "as soon as agents/import has imported");

        world.stored("{\"version\":4,\"serial\":1,\"lineage\":\"one\",\"resources\":[]}");
        roles.control();
        assertThat(world.runs.sights).containsKey(RunKind.PLAN);
    }

    @Test
    void the_import_itself_does_not_wait() {
        InfrastructureChange change = roles.change();
        change.getSpec().source.state = new StateSource();

        assertThat(new StackQueue(world.changes(), world.ports().clock(), 3).stateImport(world.context(change)))
                .isEqualTo(new ImportStatus.NotNeeded());
    }
}
