package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes on one stack queue in the order of their approval, and a change that waits for humans blocks nobody. */
@Tag("slow")
@Tag("release")
class StackQueueTest {
    private static final long MINE = 7;

    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange mine;

    @BeforeEach
    void approved() {
        world = new ShopWorld(folder);
        mine = ordered(world.change(Phase.Approved), MINE);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private InfrastructureChange ordered(InfrastructureChange change, long order) {
        change.getStatus().approval = new ApprovalStatus();
        change.getStatus().approval.order = order;
        return world.kube.client().resource(change).updateStatus();
    }

    /** Another change, of other agents; what it was approved as stays in its status whatever becomes of it. */
    private InfrastructureChange other(String name, Phase phase, String stack) {
        InfrastructureChange other = new InfrastructureChange();
        other.getMetadata().setNamespace("payments");
        other.getMetadata().setName(name);
        other.getMetadata().setUid(uid(name));
        other.setSpec(new ChangeSpec());
        other.getSpec().stacks = List.of(stack);
        other.setStatus(new ChangeStatus());
        other.getStatus().phase = phase;
        return world.kube.client().resource(other).create();
    }

    private static String uid(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private QueuePosition lane() {
        return lane(world.context(mine));
    }

    private QueuePosition lane(ChangeContext seen) {
        return new StackQueue(world.changes(), world.ports().clock(), 3).forApply(seen);
    }

    private void isBusy(String why, String blocker) {
        assertThat(lane())
                .isEqualTo(new QueuePosition.Busy(
                        why, WaitReason.OTHER_CHANGE.cause().behind(Optional.ofNullable(blocker))));
    }

    /** Two apply pods at once: the second would find another state than it was approved on, and fail for good. */
    @Test
    void one_that_claims_between_two_looks_is_not_overtaken() {
        ChangeContext before = world.context(mine);
        world.state(status -> status.lastOrder = MINE - 1);
        ordered(other("applying", Phase.Applying, Shop.STACK), MINE - 1);

        assertThat(lane(before))
                .isEqualTo(new QueuePosition.Busy(
                        "another change's apply started first", WaitReason.OTHER_CHANGE.cause()));
    }

    @Test
    void the_only_order_of_a_free_stack_is_in_front() {
        assertThat(lane()).isEqualTo(new QueuePosition.Clear());
    }

    @Test
    void an_order_that_was_approved_before_is_in_front_and_the_earliest_of_them_is_named() {
        ordered(other("chg-a", Phase.Approved, Shop.STACK), 6);
        ordered(other("chg-z", Phase.Approved, Shop.STACK), 5);

        isBusy("order 5 of payments/chg-z is in front", "payments/chg-z");
    }

    @Test
    void an_order_that_was_approved_later_blocks_nobody() {
        ordered(other("chg-a", Phase.Approved, Shop.STACK), 8);

        assertThat(lane()).isEqualTo(new QueuePosition.Clear());
    }

    @Test
    void a_change_that_waits_for_humans_blocks_nobody_though_an_earlier_round_of_it_had_an_order() {
        for (Phase phase : List.of(Phase.Planning, Phase.AwaitingApproval, Phase.Rejected, Phase.Refused)) {
            ordered(other("chg-" + phase.name().toLowerCase(Locale.ROOT), phase, Shop.STACK), 1);
        }
        other("chg-new", Phase.Pending, Shop.STACK);
        other("chg-waits", Phase.AwaitingApproval, Shop.STACK);

        assertThat(lane()).isEqualTo(new QueuePosition.Clear());
    }

    @Test
    void an_order_that_has_ended_blocks_nobody() {
        for (Phase phase : List.of(Phase.Applied, Phase.Failed, Phase.Withdrawn, Phase.Superseded, Phase.Expired)) {
            ordered(other("chg-" + phase.name().toLowerCase(Locale.ROOT), phase, Shop.STACK), 1);
        }

        assertThat(lane()).isEqualTo(new QueuePosition.Clear());
    }

    @Test
    void an_order_of_another_stack_is_not_in_this_queue() {
        ordered(other("chg-a", Phase.Approved, "another"), 1);

        assertThat(lane()).isEqualTo(new QueuePosition.Clear());
    }

    @Test
    void a_held_lock_keeps_the_stack_busy_whoever_is_in_front() {
        ordered(other("chg-a", Phase.Approved, Shop.STACK), 5);
        world.state(status -> {
            status.lock = new LockStatus();
            status.lock.holder = "a-pod";
            status.lock.fence = 3L;
            status.lock.order = 4L;
            status.lock.change = "payments/chg-b";
        });

        assertThat(lane())
                .isEqualTo(new QueuePosition.Busy(
                        "order 4 of payments/chg-b holds the lock",
                        WaitReason.LOCK.cause().behind("payments/chg-b")));
    }

    @Test
    void what_is_applied_and_not_merged_keeps_the_stack_busy() {
        world.state(status -> status.unmerged = 4L);

        isBusy("order 4 is applied and not merged yet", null);
    }

    /** Between the two steps the attestor may die; a later order that went first would cost this one its votes. */
    @Test
    void an_order_that_the_ledger_has_numbered_is_in_front_before_the_attestor_marks_its_change() {
        ApprovalStatement numbered = world.shop.template("numbered", uid("numbered"), 1);
        InfrastructureChange other = other("numbered", Phase.AwaitingApproval, Shop.STACK);
        other.getStatus().round = 1;
        other.getStatus().plan = new PlanStatus();
        other.getStatus().plan.digest = numbered.pins().plan().hex();
        world.kube.client().resource(other).updateStatus();
        world.git.append(world.shop.vote("ada", "approve", numbered), world.shop.approved(numbered, 5, "ada"));

        isBusy("order 5 of payments/numbered is in front", "payments/numbered");

        world.now = Shop.NOW.plus(Duration.ofMinutes(4));
        assertThat(lane()).as("what keeps it may need people").isEqualTo(new QueuePosition.Clear());
    }
}
