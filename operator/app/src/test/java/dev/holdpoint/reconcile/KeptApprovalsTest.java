package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signed approvals of a change that is planned again with the same result. */
@Tag("slow")
@Tag("release")
class KeptApprovalsTest {
    private static final ApplyGate.Opening NO_APPROVAL =
            new ApplyGate.Opening.Stop("the change no longer has the required approvals");

    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    private void publish(Consumer<PolicySpec> edit) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().keepApprovals = List.of(KeptTier.Low, KeptTier.Normal);
                edit.accept(policy.getSpec());
            } else if (settings instanceof ApproverRoster roster) {
                PersonSpec carl = new PersonSpec();
                carl.name = "carl";
                carl.emails = List.of("carl@shop.example");
                carl.forgeAccounts = List.of(new ForgeAccountSpec());
                carl.forgeAccounts.getFirst().forge = "git.shop.example";
                carl.forgeAccounts.getFirst().id = 3L;
                roster.getSpec().people = Stream.concat(roster.getSpec().people.stream(), Stream.of(carl))
                        .toList();
                roster.getSpec().agents.getFirst().owners = List.of(carl.name);
            }
        };
        world = new ShopWorld(git);
        shop = new ShopAtWork(world);
        shop.publish();
        shop.attest();
    }

    private void approve(Consumer<PolicySpec> edit) {
        publish(edit);
        shop.vote("ada", 1, "approve");
        shop.attest();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ChangeStatus nextRound() {
        InfrastructureChange change = shop.change();
        change.getStatus().phase = Phase.Planning;
        change.getStatus().round++;
        world.kube.client().resource(change).updateStatus();
        shop.publishRound();
        shop.attest();
        return shop.change().getStatus();
    }

    private ApplyGate.Opening release() {
        shop.name(ShopAtWork.POD);
        return shop.open(shop.assignment());
    }

    @Test
    void approvals_of_two_rounds_add_up_in_a_third_also_after_a_restart() {
        approve(policy -> {
            policy.tiers = List.of(new TierRule());
            policy.tiers.getFirst().tier = TierName.Normal;
            policy.tiers.getFirst().approvals = 2;
        });
        assertThat(nextRound().approvals).isEqualTo("1/2");
        shop.vote("ben", 1, "approve");
        shop.attest();
        shop = new ShopAtWork(world);

        assertThat(nextRound().votes)
                .extracting(vote -> vote.person + " " + vote.keptFrom)
                .containsExactly("ben 2", "ada 1");
        assertThat(shop.assignment().earlierPlans()).hasSize(2);
        assertThat(release()).isInstanceOf(ApplyGate.Opening.Go.class);
    }

    @Test
    void nothing_is_kept_until_the_pull_request_of_a_take_in_is_merged() {
        publish(policy -> {});
        world.takeIn(12);
        nextRound();
        shop.vote("ada", 1, "approve");
        shop.attest();
        assertThat(shop.change().getStatus().approvals).isEqualTo("1/1");

        assertThat(nextRound().approvals).isEqualTo("0/1");
    }

    @Test
    void without_the_option_people_are_asked_again() {
        approve(policy -> policy.keepApprovals = null);

        assertThat(nextRound().message).isEqualTo("waiting for approvals: 0 of 1");
        assertThat(world.context(shop.change()).history().entries())
                .noneMatch(entry -> entry.fields().containsKey("Base-Commit"));
    }

    @Test
    void a_tier_that_the_option_does_not_list_is_asked_again() {
        approve(policy -> policy.keepApprovals = List.of(KeptTier.Low));

        assertThat(nextRound().message)
                .endsWith(
                        "0 of 1; approvals of round 1 are not kept: the policies do not keep approvals at tier normal");
    }

    @Test
    void a_push_to_the_stack_that_was_never_applied_asks_again() {
        approve(policy -> {});
        Processes.must(world.clone, "sh", "-c", "echo '# by hand' >>shop/main.tf");
        world.commit("ben", "By hand");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");

        assertThat(nextRound().message)
                .contains("0 of 1", "something other than an applied change of this stack changed its inputs");
    }

    @ParameterizedTest
    @CsvSource({"ada, withdraw", "ben, reject"})
    void a_vote_against_that_came_as_the_round_ended_is_recorded_and_keeps_nothing(String person, String decision) {
        approve(policy -> {});
        shop.vote(person, 2, decision);

        assertThat(nextRound().approvals).isEqualTo("0/1");
        Recorded first = world.context(shop.change()).history().recorded(ShopWorld.UID, 1);
        assertThat(decision.equals("reject") ? first.rejected() : first.withdrawn())
                .containsExactly(person);
    }

    @ParameterizedTest
    @CsvSource({"Normal, 1", "Low, 0"})
    void an_approval_that_came_as_the_round_ended_is_recorded_only_if_it_is_kept(KeptTier tier, int recorded) {
        publish(policy -> policy.keepApprovals = List.of(tier));
        shop.vote("ada", 1, "approve");

        assertThat(nextRound().approvals).isEqualTo(recorded + "/1");
        assertThat(world.context(shop.change())
                        .history()
                        .recorded(ShopWorld.UID, 1)
                        .votes())
                .hasSize(recorded);
    }

    @Test
    void a_withdrawal_in_a_round_that_the_attestor_forgot_keeps_nothing() {
        approve(policy -> {});
        nextRound();
        shop.vote("ada", 1, "withdraw");
        shop = new ShopAtWork(world);

        assertThat(nextRound().approvals).isEqualTo("0/1");
    }

    @Test
    void an_approval_of_a_round_that_the_attestor_does_not_know_is_not_kept() {
        publish(policy -> {});
        shop.vote("ada", 1, "approve");
        shop = new ShopAtWork(world);

        assertThat(nextRound().approvals).isEqualTo("0/1");
    }

    @Test
    void the_apply_pod_sees_a_withdrawal_in_the_current_round() {
        approve(policy -> {});
        assertThat(nextRound().phase).isEqualTo(Phase.Approved);
        shop.vote("ada", 1, "withdraw");

        assertThat(release()).isEqualTo(NO_APPROVAL);
    }

    @Test
    void the_apply_pod_needs_the_plan_that_was_approved() {
        approve(policy -> {});
        nextRound();
        shop.name(ShopAtWork.POD);

        assertThat(shop.open(shop.assignment().after(List.of(new byte[] {1}))))
                .isInstanceOfSatisfying(
                        ApplyGate.Opening.Stop.class,
                        stop -> assertThat(stop.why()).contains("its plan is no longer stored"));
    }

    @Test
    void a_kept_approval_expires_with_its_own_round() {
        approve(policy -> {});
        Instant later = Shop.NOW.plus(Duration.ofHours(25));
        world.kube.whenCreated(object -> {
            object.withObject("/metadata").put("creationTimestamp", later.toString());
            return object;
        });
        shop = new ShopAtWork(world, later);

        assertThat(nextRound().message).contains("0 of 1", "approvals of round 1 are not kept: they expired");
    }

    @ParameterizedTest
    @CsvSource({"approve", "withdraw"})
    void a_rejection_lasts_through_rounds_and_a_restart_until_its_author_ends_it(String decision) {
        publish(policy -> policy.keepApprovals = null);
        shop.vote("ben", 1, "reject");
        shop = new ShopAtWork(world);
        assertThat(nextRound().message).isEqualTo("rejected by ben");
        world.git.atServer("tag", "-d", "holdpoint/agents/more-memory/r1/ben/1");
        shop.planThreshold(7);
        nextRound();
        shop.vote("ada", 1, "approve");
        shop.attest();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Rejected);

        shop.vote("ben", 1, decision);
        shop.attest();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);
        assertThat(release()).isInstanceOf(ApplyGate.Opening.Go.class);
    }

    @Test
    void an_approval_that_was_signed_before_a_rejection_does_not_end_it_when_it_is_pushed_again() {
        publish(policy -> {});
        shop.vote("ada", 1, "approve");
        shop.deleteTheVote(1);
        shop.vote("ada", 2, "reject");
        shop.attest();

        Processes.must(world.clone, "git", "push", "-q", "origin", "--tags");
        shop.attest();

        assertThat(world.context(shop.change())
                        .history()
                        .recorded(ShopWorld.UID, 1)
                        .votes())
                .hasSize(2);
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Rejected);
    }

    @ParameterizedTest
    @CsvSource({"1, 4, Expired", "2, 4, Planning", "2, 29, Planning", "2, 31, Expired"})
    void from_the_second_edition_an_expired_round_is_planned_again_until_the_change_is_idle_for_a_month(
            int edition, int days, Phase phase) {
        approve(policy -> policy.edition = edition);

        shop = new ShopAtWork(world, Shop.NOW.plus(Duration.ofDays(days)));
        shop.control();

        assertThat(shop.change().getStatus().phase).isEqualTo(phase);
        assertThat(world.runs.started).noneMatch(run -> run.kind() == RunKind.APPLY);
    }
}
