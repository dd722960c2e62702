package dev.holdpoint.controller.unapplied;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.testing.Shop;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the operator opens, replaces and withdraws a change for unapplied commits. */
@Tag("release")
final class BaseBranchWatcherTest extends OnBaseBranch {
    @Test
    void only_a_push_to_the_inputs_of_an_applied_stack_opens_a_change_and_it_opens_one() {
        shop.push("ben", MAIN_TF, locals(0));
        assertThat(shop.watch()).as("never applied").isEmpty();
        String applied = shop.recordApply();
        shop.push("ben", "other/README", "elsewhere\n");
        assertThat(shop.watch()).as("no input").isEmpty();

        String pushed = shop.push("ben", MAIN_TF, locals(1));
        InfrastructureChange change = shop.opened();

        assertThat(change.getMetadata().getNamespace()).isEqualTo("holdpoint-agents");
        assertThat(change.getMetadata().getName()).matches("shop-prod-unapplied-[0-9a-f]{8}");
        assertThat(change.getSpec().requester).isEqualTo(Requester.OPERATOR);
        assertThat(change.getSpec().source.unapplied.commit).isEqualTo(pushed);
        assertThat(change.getSpec().source.unapplied.applied).isEqualTo(applied);
        assertThat(change.getSpec().reasoning)
                .contains(pushed.substring(0, 10) + " ben@shop.example Edit shop/main.tf")
                .doesNotContain("README");
        shop.push("ada", "other/README", "elsewhere again\n");
        assertThat(shop.watch()).isEmpty();
        assertThat(afterRestart()).hasSize(1);
    }

    @Test
    void a_further_push_supersedes_the_change_and_a_revert_withdraws_it() {
        shop.recordApply();
        String first = shop.push("ben", MAIN_TF, locals(1));
        InfrastructureChange older = shop.opened();
        roles.publishRound();

        String second = shop.push("ada", MAIN_TF, locals(2));
        roles = shop.restart();
        InfrastructureChange newer = shop.opened();
        roles.control();
        shop.follow(older);
        roles.control();
        assertThat(shop.phase()).isEqualTo(Phase.Superseded);
        assertThat(newer.getSpec().title).isEqualTo("Apply 2 unapplied commits of the base branch");

        shop.git("ada", "revert", "--no-edit", second, first);
        shop.push();
        assertThat(shop.watch()).isEmpty();
        shop.follow(newer);
        roles.control();
        assertThat(shop.phase()).isEqualTo(Phase.Withdrawn);
        assertThat(status().message).contains("reverted");

        shop.push("ben", MAIN_TF, locals(2));
        assertThat(shop.opened().getSpec().title).as("the same edit again").contains("1 unapplied commit ");
    }

    @Test
    void a_rejected_or_withdrawn_change_returns_only_on_request() {
        shop.recordApply();
        shop.push("ben", MAIN_TF, locals(1));
        InfrastructureChange rejected = shop.opened();
        roles.publishRound();
        roles.vote("ada", 1, "reject");
        roles.attest();
        assertThat(shop.phase()).isEqualTo(Phase.Rejected);
        assertThat(afterRestart()).hasSize(1);

        UnappliedChanges changes = new UnappliedChanges(world.kube.client(), new ChangeContextLoader(world.ports()));
        InfrastructureChange next = changes.reopen(rejected).orElseThrow();
        assertThat(next.getSpec().supersedes).isEqualTo(rejected.getMetadata().getName());
        assertThat(changes.reopen(rejected).orElseThrow().getMetadata().getUid())
                .isEqualTo(next.getMetadata().getUid());

        shop.opened();
        roles.withdraw();
        roles.control();
        assertThat(shop.phase()).isEqualTo(Phase.Withdrawn);
        assertThat(afterRestart()).hasSize(2);
        assertThat(changes.reopen(roles.change())).isPresent();
        assertThat(afterRestart()).hasSize(3);
    }

    @Test
    void a_deleted_change_is_opened_again() {
        shop.recordApply();
        shop.push("ben", MAIN_TF, locals(1));
        BaseBranchWatcher watcher = watcher();
        watcher.run();
        world.kube.client().resource(all().getFirst()).delete();

        watcher.run();
        assertThat(all()).isEmpty();
        world.now = world.now.plusSeconds(21);
        watcher.run();
        assertThat(all()).hasSize(1);
    }

    @Test
    void the_trigger_counts_only_when_it_is_signed() {
        shop.recordApply();
        shop.push("ben", MAIN_TF, locals(1));
        shop.opened();
        shop.signStack(stack -> stack.triggers = null);
        assertThat(shop.watch()).isEmpty();
        assertThat(roles.change().getSpec().withdrawal.reason).contains("no longer has the trigger");

        InfrastructureStack unsigned =
                world.ports().settings().stack(Shop.STACK).orElseThrow();
        BaseBranchShop.withTrigger(unsigned);
        world.kube.client().resource(unsigned).update();
        assertThat(afterRestart()).hasSize(1);

        shop.signStack(stack -> {});
        assertThat(shop.watch()).hasSize(1);
    }

    @Test
    void a_merge_by_hand_lists_the_commits_of_the_branch_and_not_the_merge() {
        shop.recordApply();
        shop.git("ben", "checkout", "-q", "-b", "feature");
        String edit = shop.commit("ben", MAIN_TF, locals(1), "Larger");
        shop.git("ada", "checkout", "-q", "-");
        shop.commit("ada", "other/README", "meanwhile\n", "Unrelated");
        shop.git("ada", "merge", "-q", "--no-ff", "-m", "Merge feature", "feature");
        shop.push();

        InfrastructureChange change = shop.opened();

        assertThat(change.getSpec().source.unapplied.commit).isEqualTo(edit);
        assertThat(change.getSpec().reasoning).contains("Larger").doesNotContain("ada@");
    }

    @Test
    void a_merge_that_discards_the_applied_edits_opens_a_change() {
        shop.git("ben", "branch", "old");
        shop.push("ada", MAIN_TF, locals(1));
        String applied = shop.recordApply();
        shop.git("ben", "checkout", "-q", "old");
        shop.commit("ben", "other/README", "meanwhile\n", "Unrelated");
        shop.git("ben", "merge", "-q", "-s", "ours", "-m", "Keep mine", applied);
        String merge = shop.git("ben", "rev-parse", "HEAD");
        shop.commit("ada", "other/README", "later\n", "Unrelated too");
        shop.push();

        assertThat(shop.opened().getSpec().source.unapplied.commit).isEqualTo(merge);
    }

    @Test
    void a_discarding_merge_is_still_named_when_an_edit_follows_it() {
        shop.git("ben", "branch", "old");
        shop.push("ada", MAIN_TF, locals(1));
        String applied = shop.recordApply();
        shop.git("ben", "checkout", "-q", "old");
        shop.commit("ben", "other/README", "meanwhile\n", "Unrelated");
        shop.git("ben", "merge", "-q", "-s", "ours", "-m", "Keep mine", applied);
        shop.commit("ada", "shop/more.tf", "locals { more = 1 }\n", "More");
        shop.push();

        assertThat(shop.opened().getSpec().reasoning).contains("More", "Keep mine", "ben@");
    }

    @Test
    void no_request_reaches_the_cluster_while_the_base_branch_stands_still_or_moves_elsewhere() {
        shop.recordApply();
        for (int i = 0; i < 300; i++) {
            InfrastructureStack stack = world.shop.stack(1);
            stack.getMetadata().setName("stack-" + i);
            world.install(stack);
        }
        BaseBranchWatcher watcher = watcher();
        watcher.run();
        List<String> requests = new CopyOnWriteArrayList<>();
        world.kube.whenAsked(requests::add);

        world.now = world.now.plusSeconds(600);
        watcher.run();
        shop.push("ben", "other/README", "elsewhere\n");
        watcher.run();

        assertThat(requests).isEmpty();
    }

    private BaseBranchWatcher watcher() {
        return new BaseBranchWatcher(
                world.kube.client(),
                world.ports(),
                new UnappliedChanges(world.kube.client(), new ChangeContextLoader(world.ports())));
    }

    /** All changes after a new process has looked at the base branch. */
    private List<InfrastructureChange> afterRestart() {
        watcher().run();
        return all();
    }

    private List<InfrastructureChange> all() {
        return world.kube
                .client()
                .resources(InfrastructureChange.class)
                .inAnyNamespace()
                .list()
                .getItems();
    }
}
