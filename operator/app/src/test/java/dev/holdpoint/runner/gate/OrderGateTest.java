package dev.holdpoint.runner.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.state.Plans;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.ApplyGate.Opening;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stands between an approved plan and the lock. In this world the gate says go; each test spoils one thing of it. */
@Tag("slow")
class OrderGateTest {
    private static final byte[] OTHER = "{\"serial\": 9}".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path folder;

    private static final int LOOKS = 4;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void approvedByAda() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
        shop.approve();
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** The pod is named in the ledger and has its assignment; then this happens, and it asks. */
    private Opening after(Runnable spoilt) {
        shop.name(ShopAtWork.POD);
        Assignment assignment = shop.assignment();
        spoilt.run();
        return shop.open(assignment);
    }

    /** The engine does not start, and this pod never took the lock. */
    private void stops(Opening opening, String why) {
        assertThat(opening).isEqualTo(new Opening.Stop(why));
        assertThat(shop.state().lock().filter(lock -> ShopAtWork.POD.equals(lock.holder)))
                .isEmpty();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);
    }

    private void end(String uid) {
        world.git.append(new ChangeEnded(
                ChangeEnded.End.EXPIRED,
                new ChangeEnded.Subject("agents/more-memory", uid, 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "nobody decided"));
    }

    @Test
    void what_was_approved_is_applied_under_the_lock_by_the_pod_that_the_ledger_names() {
        assertThat(after(() -> {})).isEqualTo(new Opening.Go(1, 1));
        assertThat(shop.state().lock().orElseThrow().holder).isEqualTo(ShopAtWork.POD);
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Applying);
    }

    /** Rules come back, and a canary is late: what people approved does not end for that, nor go on before. */
    @Test
    void an_order_waits_while_a_rule_of_the_api_server_is_off() {
        world.saysOfRules("rule D2 did not deny");
        waitsUntil(world::saysOfRules);
    }

    /** While an upgrade goes on, what is installed is neither the one release nor the other. */
    @Test
    void an_order_waits_while_another_release_is_installed_than_people_signed_for() {
        world.saysInstalled(new AdmissionHealth.Installed("another@sha256:1", Shop.RELEASE.rules()));
        waitsUntil(() -> world.saysInstalled(Shop.RELEASE));
    }

    /** This happens when the gate has asked a few times. */
    private void waitsUntil(Runnable mended) {
        List<Boolean> held = new ArrayList<>();
        assertThat(after(() -> world.whenTheCanaryIsAsked(() -> {
                    held.add(shop.state().lock().isPresent());
                    if (held.size() == LOOKS) {
                        mended.run();
                    }
                })))
                .isEqualTo(new Opening.Go(1, 1));
        assertThat(held.subList(0, LOOKS)).as("the lock, at each look before").containsOnly(false);
        assertThat(held.getLast()).as("once more under the lock").isTrue();
    }

    /** The attestor looks at the calendar before it numbers an order; a pod needs a while to start. */
    @Test
    void a_pod_that_comes_long_after_it_closed_applies_nothing() {
        stops(
                after(() -> world.now = Instant.parse("2026-11-20T13:10:00Z")),
                "it was approved and started too late: changes are frozen: the sale; it opens at"
                        + " 2026-11-20T15:00:00Z");
    }

    @Test
    void a_pod_that_was_on_its_way_when_it_closed_goes_on() {
        assertThat(after(() -> world.now = Instant.parse("2026-11-20T13:08:00Z")))
                .isInstanceOf(Opening.Go.class);
    }

    @Test
    void a_change_that_was_withdrawn_after_it_was_approved_is_not_applied() {
        stops(after(shop::withdraw), "withdrawn: we found another way");
    }

    @Test
    void a_change_that_ended_by_the_ledgers_word_is_not_applied_whatever_its_status_says() {
        stops(
                after(() -> end(ShopWorld.UID)),
                "the ledger says that this change has ended; its status is an older one");
    }

    /** An order may wait for hours behind others; whoever can push could take the reject away before its pod looks. */
    @Test
    void a_reject_that_was_seen_while_the_order_waited_holds_when_its_tag_is_deleted() {
        shop.vote("ada", 2, "reject");
        shop.attest();
        shop.deleteTheVote(2);
        stops(after(() -> {}), "rejected by ada");
    }

    @Test
    void the_end_of_another_change_is_not_this_ones() {
        assertThat(after(() -> end("another-uid"))).isInstanceOf(Opening.Go.class);
    }

    @Test
    void another_plan_file_than_the_approved_one_is_not_applied() {
        shop.name(ShopAtWork.POD);
        stops(
                shop.open(shop.assignment(Optional.empty(), Optional.of(OTHER))),
                "the plan file that this pod received is not the one of this round");
    }

    @Test
    void nothing_is_applied_to_another_state_than_the_registered_one() {
        shop.name(ShopAtWork.POD);
        stops(
                shop.open(shop.assignment(Optional.of(OTHER), shop.assignment().plan())),
                "the state that this pod received is not the registered one");
    }

    @Test
    void a_plan_whose_votes_are_gone_is_approved_by_nobody() {
        stops(after(() -> shop.deleteTheVote(1)), "the change no longer has the required approvals");
    }

    @Test
    void a_reject_that_comes_after_the_approval_still_counts() {
        stops(after(() -> shop.vote("ada", 2, "reject")), "rejected by ada");
    }

    @Test
    void a_pod_that_the_ledger_does_not_name_in_time_applies_nothing() {
        stops(shop.open(shop.assignment()), "the ledger does not authorize this pod to apply the plan");
    }

    @Test
    void an_order_that_was_given_to_another_pod_is_not_this_ones() {
        shop.name("another-pod");
        stops(shop.open(shop.assignment()), "the ledger does not authorize this pod to apply the plan");
    }

    @Test
    void a_lock_that_another_holds_is_not_taken_and_stays_theirs() {
        stops(
                after(() -> world.state(status -> {
                    status.lock = new LockStatus();
                    status.lock.holder = "another-pod";
                    status.lock.change = "agents/another";
                })),
                "order 1 cannot be claimed: the lock is held, an earlier order is not merged, or it was claimed"
                        + " before");
        assertThat(shop.state().lock().orElseThrow().holder).isEqualTo("another-pod");
    }

    @Test
    void an_order_whose_number_was_claimed_is_never_applied_again() {
        stops(
                after(() -> world.state(status -> status.lastOrder = 1L)),
                "order 1 cannot be claimed: the lock is held, an earlier order is not merged, or it was claimed"
                        + " before");
    }

    /** The client asks again and hears that another write came first: that was its own. */
    @Test
    void a_claim_whose_answer_was_lost_is_a_claim() {
        assertThat(after(() -> world.kube.whenUnheard(request -> request.endsWith("/stackstates/shop-prod/status"))))
                .isEqualTo(new Opening.Go(1, 1));
        assertThat(shop.state().lock().orElseThrow().holder).isEqualTo(ShopAtWork.POD);
    }

    @Test
    void so_is_the_mark_that_it_is_being_applied() {
        assertThat(after(() -> world.kube.whenUnheard(
                        request -> request.endsWith("/infrastructurechanges/more-memory/status"))))
                .isEqualTo(new Opening.Go(1, 1));
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Applying);
    }

    /** The mark stands there, and nobody says so for long: the end must not read as if an engine had worked. */
    @Test
    void an_order_whose_mark_is_never_answered_ends_as_nothing_done() {
        AtomicInteger written = new AtomicInteger();
        assertThat(after(() -> world.kube.whenUnanswered(
                        request -> request.endsWith("/infrastructurechanges/more-memory/status")
                                && written.incrementAndGet() == 1)))
                .isInstanceOf(Opening.Stop.class);
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Failed);
        assertThat(shop.change().getStatus().outcome.result).isEqualTo(OutcomeResult.NothingDone);
        assertThat(shop.state().lock()).isEmpty();
    }

    /** People approved this order; what is away for seconds does not end it. */
    @Test
    void what_does_not_answer_is_asked_again() {
        AtomicInteger asked = new AtomicInteger();

        assertThat(openedWhile(() -> {
                    if (asked.incrementAndGet() <= 3) {
                        throw new Unavailable("the API server is away");
                    }
                }))
                .isInstanceOf(Opening.Go.class);
    }

    /** One that takes a minute to say nothing must not keep a stack for hours. */
    @Test
    void what_takes_long_not_to_answer_is_asked_a_few_times() {
        AtomicInteger asked = new AtomicInteger();

        stops(
                openedWhile(() -> {
                    asked.incrementAndGet();
                    world.now = world.now.plusSeconds(60);
                    throw new Unavailable("no answer");
                }),
                "no answer");
        assertThat(asked).hasValueLessThan(10);
    }

    /** An API server that was just started permits nobody anything until it has read its roles. */
    @Test
    void what_is_refused_for_a_moment_is_asked_again_too() {
        AtomicInteger asked = new AtomicInteger();

        assertThat(openedWhile(() -> {
                    if (asked.incrementAndGet() <= 3) {
                        throw new Stalled("forbidden");
                    }
                }))
                .isInstanceOf(Opening.Go.class);
    }

    @Test
    void what_an_administrator_must_mend_ends_it_after_some_seconds() {
        stops(
                openedWhile(() -> {
                    throw new Stalled("plans cannot be read");
                }),
                "plans cannot be read");
    }

    /** This happens whenever the plan is looked for. */
    private Opening openedWhile(Runnable happens) {
        shop.name(ShopAtWork.POD);
        Ports ports = world.ports();
        return shop.open(
                shop.with(ShopAtWork.then(Plans.class, ports.plans(), "find", happens), ports.stateStore()),
                shop.assignment(),
                () -> {});
    }
}
