package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.runner.ApplyGate.Opening;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A change that a standing rule covers, from the agent to the engine: nobody votes, and everything else is as always. */
@Tag("slow")
@Tag("release")
class CoveredChangeTest {
    private static final String UNTIL = "2026-11-20T12:30:00Z";
    private static final String LEDGER = "refs/heads/holdpoint-ledger";
    private static final String RULE = "the standing rule small-things of ChangePolicy default, version 2";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void aPolicyForOneUse() {
        world = new ShopWorld(folder);
        ChangePolicy policy = world.shop.standing(2, UNTIL, 1);
        world.git.append(world.shop.settings(policy, "ada", "ben"));
        world.kube.client().resource(policy).update();
        shop = new ShopAtWork(world).planning("one-thing");
        shop.publish();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private AutoApproval cover() {
        return new AutoApproval("default", 2, "small-things", Instant.parse(UNTIL));
    }

    private Opening engineStarts() {
        shop.attest();
        shop.name(ShopAtWork.POD);
        return shop.open(shop.assignment());
    }

    @Test
    void nobody_votes_and_the_ledger_names_the_rule_instead() {
        assertThat(world.git.atServer(
                        "show", "holdpoint/agents/more-memory:.holdpoint/changes/agents/more-memory/REVIEW.md"))
                .startsWith("## No approval needed: " + RULE
                        + ", covers this plan. ada and ben signed it; it is valid until " + UNTIL);

        assertThat(engineStarts()).isInstanceOf(Opening.Go.class);

        PlanApproved approved = world.context(shop.change())
                .history()
                .approval(new PlanApproved.Place(Shop.STACK, 1))
                .orElseThrow();
        assertThat(approved.ballot().cover()).hasValue(cover());
        assertThat(approved.ballot().approvers()).isEmpty();
        assertThat(shop.change().getStatus().approvals).isEqualTo("0/0");
    }

    @Test
    void the_rule_is_suspended_until_the_pull_request_of_a_take_in_is_merged() {
        world.takeIn(12);
        shop.attest();
        assertThat(shop.change().getStatus().message).contains("the plan is outdated");

        shop.publishRound();
        shop.attest();

        assertThat(shop.change().getStatus().round).isEqualTo(2);
        assertThat(world.context(shop.change()).history().lastOrder(Shop.STACK))
                .as("the take-in's order is the last")
                .isEqualTo(1);
        assertThat(shop.change().getStatus().message).contains("waiting for approvals: 0 of 1");
    }

    @Test
    void whoever_says_no_in_time_is_heard() {
        shop.vote("ada", 1, "reject");
        shop.attest();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Rejected);
    }

    @Test
    void what_people_approved_themselves_uses_nothing_up() {
        shop.vote("ada", 1, "approve");
        shop.attest();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);
        assertThat(world.context(shop.change())
                        .history()
                        .approval(new PlanApproved.Place(Shop.STACK, 1))
                        .flatMap(approved -> approved.ballot().cover()))
                .isEqualTo(Optional.empty());
    }

    /** The count is the ledger's: no restart and no edited status gives a use back. */
    @Test
    void when_another_change_took_the_last_use_people_are_asked_about_the_same_review() {
        world.git.append(world.shop.covered(
                world.shop.template("another", "b2b1c1c1-0000-4c02-9a55-0d3f3a2f4b61", 1), 1, cover()));
        shop.attest();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.change().getStatus().message).contains("waiting for approvals: 0 of 1");

        shop.vote("ada", 1, "approve");
        shop.attest();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);
    }

    /** Its own last entry is still there; the attestor was started anew and remembers nothing. */
    @Test
    void a_ledger_that_was_rolled_back_gives_no_stack_the_uses_of_another_again() {
        world.neighbour("payments");
        world.hasSeen(Shop.STACK, world.context(shop.change()).history());
        String before = world.git.atServer("rev-parse", LEDGER);
        History spent = world.git.append(world.shop.covered(
                world.shop.template("another", "b2b1c1c1-0000-4c02-9a55-0d3f3a2f4b61", 1), 1, cover()));
        world.hasSeen("payments", spent);
        world.git.atServer("update-ref", LEDGER, before);
        shop.attest();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.change().getStatus().message)
                .contains("the stack payments has seen", spent.head().hex(), "restored it");
        assertThat(world.context(shop.change()).history().lastOrder(Shop.STACK)).isZero();
    }

    @Test
    void a_rule_that_ends_before_the_attestor_looks_approves_nothing() {
        ShopAtWork late = new ShopAtWork(world, Instant.parse(UNTIL)).planning("one-thing");
        late.render();
        late.attest();

        assertThat(shop.change().getStatus().message).contains("waiting for approvals: 0 of 1");
        assertThat(world.context(shop.change()).history().lastOrder(Shop.STACK)).isZero();
    }

    /** Whoever verifies the ledger has the time of the entry alone, and that is never far before the latest one's. */
    @Test
    void nor_does_one_that_ends_before_the_time_that_its_entry_would_bear() {
        world.git.append(
                Instant.parse(UNTIL).plusSeconds(600), ShopWorld.withdrawn("b2b1c1c1-0000-4c02-9a55-0d3f3a2f4b61"));
        shop.attest();

        assertThat(shop.change().getStatus().message).contains("waiting for approvals: 0 of 1");
        assertThat(world.context(shop.change()).history().lastOrder(Shop.STACK)).isZero();
    }

    @Test
    void one_that_waits_in_the_queue_for_longer_than_its_rule_lasts_asks_people_after_all() {
        shop.attest();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);

        new ShopAtWork(world, Instant.parse(UNTIL)).planning("one-thing").control();

        assertThat(shop.change().getStatus().round).isEqualTo(2);
        assertThat(shop.change().getStatus().phase).isNotEqualTo(Phase.Approved);
    }

    @Test
    void under_the_lock_it_must_hold_still() {
        shop.attest();
        shop.name(ShopAtWork.POD);

        assertThat(shop.open(world.ports(), shop.assignment(), () -> world.now = Instant.parse(UNTIL)))
                .isEqualTo(new Opening.Stop(
                        "under the lock: " + RULE + ", is no longer valid, and nobody approved instead"));
        assertThat(shop.state().lock()).isEmpty();
    }
}
