package dev.holdpoint.runner.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.ApplyGate.Opening;
import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Between the lock and the engine lies nothing that was read before the lock was held. In each test all was right until
 * the pod had the lock.
 */
@Tag("slow")
class UnderTheLockTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void approvedByAda() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
        shop.approve();
        shop.name(ShopAtWork.POD);
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** The engine does not start, the lock that was taken is free again, and the change says that nothing was done. */
    private void givesBack(Runnable spoilt, String why) {
        Ports ports = shop.with(world.ports().plans(), world.ports().stateStore());

        assertThat(shop.open(ports, shop.assignment(), spoilt)).isEqualTo(new Opening.Stop("under the lock: " + why));
        assertThat(shop.state().lastOrder()).isEqualTo(1);
        assertThat(shop.state().lock()).isEmpty();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Failed);
        assertThat(shop.change().getStatus().outcome.message).isEqualTo("nothing was changed: under the lock: " + why);
    }

    private void changeThePolicy() {
        world.kube
                .client()
                .resource(world.shop.signed(world.shop.policy(2), "ada", "ben"))
                .update();
    }

    private void changeTheStacksFiles() {
        Processes.must(world.clone, "sh", "-c", "echo '# x' >>shop/main.tf");
        world.commit("ada", "Another way");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    private void beginAnotherRound() {
        InfrastructureChange change = shop.change();
        change.getStatus().phase = Phase.Planning;
        world.kube.client().resource(change).updateStatus();
    }

    @Test
    void votes_that_are_gone_are_missed() {
        givesBack(() -> shop.deleteTheVote(1), "the change no longer has the required approvals");
    }

    @Test
    void settings_that_changed_are_not_those_that_people_approved_under() {
        givesBack(this::changeThePolicy, "the settings changed since it was planned");
    }

    @Test
    void a_stack_that_is_another_one_on_the_base_branch_is_not_what_was_planned() {
        givesBack(this::changeTheStacksFiles, "the plan or the branch of this round is not as it was approved");
    }

    @Test
    void a_withdrawal_is_still_in_time() {
        givesBack(shop::withdraw, "withdrawn: we found another way");
    }

    @Test
    void a_change_that_went_on_to_another_round_is_left_as_it_is_and_its_lock_is_free() {
        StateStore stateStore =
                ShopAtWork.then(StateStore.class, world.ports().stateStore(), "claim", this::beginAnotherRound);

        assertThat(shop.open(shop.with(world.ports().plans(), stateStore), shop.assignment(), () -> {}))
                .isEqualTo(new Opening.Stop("the change could not be set to Applying"));
        assertThat(shop.state().lastOrder()).isEqualTo(1);
        assertThat(shop.state().lock()).isEmpty();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Planning);
    }
}
