package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drafts through the real controller, attestor and apply gate, without a forge. */
@Tag("slow")
@Tag("release")
class DraftTest {
    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void aDraft(@TempDir Path folder) {
        world = new ShopWorld(folder);
        world.change(Phase.Pending);
        shop = new ShopAtWork(world).planning("one-thing");
        shop.setDraft(true);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void allowOneDraft() {
        world.signStack(stack -> {
            stack.drafts = new DraftsSpec();
            stack.drafts.maxOpen = 1;
        });
    }

    private void signAutoApproval() {
        ChangePolicy policy = world.shop.standing(2, "2026-11-20T12:30:00Z", 1);
        world.git.append(world.shop.settings(policy, "ada", "ben"));
        world.kube.client().resource(policy).update();
    }

    private ChangeStatus status() {
        return shop.change().getStatus();
    }

    @Test
    void a_stack_must_allow_drafts() {
        shop.control();

        assertThat(status().findings).extracting(it -> it.rule).containsExactly("draft-not-allowed");
        assertThat(status().branch).isNull();
    }

    @Test
    void an_auto_approval_rule_covers_the_same_plan_only_when_it_is_ready() {
        allowOneDraft();
        signAutoApproval();
        shop.planRound();
        shop.attest();
        assertThat(status().phase).isEqualTo(Phase.Drafted);
        assertThat(world.git.atServer("ls-tree", "-r", status().plan.head))
                .contains("REVIEW.md")
                .doesNotContain("APPROVE.txt");
        String plan = status().plan.name;

        shop.markReady();
        shop.attest();
        shop.name(ShopAtWork.POD);

        assertThat(status().plan.name).isEqualTo(plan);
        assertThat(shop.open(shop.assignment())).isInstanceOf(ApplyGate.Opening.Go.class);
    }

    @Test
    void the_attestor_raises_an_alarm_if_a_draft_awaits_approval() {
        allowOneDraft();
        signAutoApproval();
        shop.planRound();
        InfrastructureChange change = shop.change();
        change.getStatus().phase = Phase.AwaitingApproval;
        world.kube.client().resource(change).updateStatus();
        shop.render();

        shop.attest();

        assertThat(status().message).startsWith("alarm: the change is a draft");
        assertThat(status().approval).isNull();
    }

    @Test
    void the_apply_pod_applies_no_draft_whatever_the_ledger_says() {
        allowOneDraft();
        shop.planRound();
        shop.markReady();
        shop.vote("ada", 1, "approve");
        shop.attest();
        shop.name(ShopAtWork.POD);
        shop.setDraft(true);

        assertThat(shop.open(shop.assignment()))
                .isInstanceOf(ApplyGate.Opening.Stop.class)
                .asString()
                .contains("is a draft");
    }

    @Test
    void the_limit_refuses_a_second_draft_but_no_revision() {
        allowOneDraft();
        shop.planRound();

        assertThat(another("revision", "more-memory").phase).isEqualTo(Phase.Planning);
        assertThat(another("second", null).findings).extracting(it -> it.rule).containsExactly("draft-limit");
        assertThat(another("a-third", "second").findings)
                .extracting(it -> it.rule)
                .containsExactly("draft-limit");
        assertThat(another("the-next-revision", "revision").phase).isEqualTo(Phase.Planning);
    }

    private ChangeStatus another(String name, String supersedes) {
        InfrastructureChange next = new InfrastructureChange();
        next.getMetadata().setNamespace("agents");
        next.getMetadata().setName(name);
        next.setSpec(shop.change().getSpec());
        next.getSpec().supersedes = supersedes;
        world.install(next);
        // Scripted runs have the same names for every change.
        world.runs.sights.clear();
        shop = new ShopAtWork(world);
        shop.follow(next);
        shop.control();
        return status();
    }

    @Test
    void a_new_state_plans_it_again_only_when_it_is_ready() {
        allowOneDraft();
        shop.planRound();
        world.stored("{\"version\": 4, \"serial\": 1, \"lineage\": \"l\", \"resources\": []}");

        shop.control();
        assertThat(status().phase).isEqualTo(Phase.Drafted);
        assertThat(status().message).contains("out of date");

        shop.setDraft(false);
        shop.control();
        assertThat(status().round).isEqualTo(2);
        assertThat(status().diff).isNull();
    }

    @ParameterizedTest
    @CsvSource({"1, false, Planning, 1", "48, false, Planning, 2", "48, true, Drafted, 1", "73, true, Expired, 1"})
    void an_old_draft_gets_a_new_plan_for_its_reviewers_or_expires(int hours, boolean draft, Phase phase, int round) {
        allowOneDraft();
        shop.planRound();
        shop.setDraft(draft);

        new ShopAtWork(world, Shop.NOW.plus(Duration.ofHours(hours))).control();

        assertThat(status().phase).isEqualTo(phase);
        assertThat(status().round).isEqualTo(round);
    }

    @Test
    void a_requester_at_the_limit_of_open_changes_can_revise_and_gets_room_when_one_ends() {
        world.signPolicy(policy -> policy.maxOpenChanges = 1);
        shop.setDraft(false);
        shop.planRound();
        InfrastructureChange first = shop.change();

        assertThat(another("second", null).findings).extracting(it -> it.rule).containsExactly("change-limit");
        assertThat(status().branch).isNull();
        shop.attest();

        first.getStatus().phase = Phase.Withdrawn;
        world.kube.client().resource(first).updateStatus();
        shop.control();
        assertThat(status().phase).isEqualTo(Phase.Planning);
        assertThat(another("the-revision", "second").phase).isEqualTo(Phase.Planning);
    }

    @Test
    void the_changes_of_another_requester_do_not_count_against_the_limit() {
        world.signPolicy(policy -> policy.maxOpenChanges = 1);
        shop.setDraft(false);
        InfrastructureChange other = new InfrastructureChange();
        other.getMetadata().setNamespace("agents");
        other.getMetadata().setName("earlier");
        other.setSpec(shop.change().getSpec());
        other.getSpec().requester = "someone-else";
        world.install(other);

        shop.control();

        assertThat(status().phase).isEqualTo(Phase.Planning);
    }

    @Test
    void refused_edits_with_a_pull_request_count_against_the_limit() {
        world.signPolicy(policy -> policy.maxOpenChanges = 1);
        shop.setDraft(false);
        InfrastructureChange first = shop.change();
        first.getStatus().phase = Phase.Refused;
        first.getStatus().branch = null;
        first.getStatus().pullRequest = new PullRequestStatus();
        first.getStatus().pullRequest.state = PullRequestState.Open;
        world.kube.client().resource(first).updateStatus();

        assertThat(another("second", null).findings).extracting(it -> it.rule).containsExactly("change-limit");
        assertThat(another("the-revision", "more-memory").phase).isEqualTo(Phase.Planning);
    }

    private void freePlan() {
        world.kube
                .client()
                .resource(world.ports().plans().find(ShopWorld.UID, 1).orElseThrow())
                .delete();
        shop = new ShopAtWork(world);
        shop.control();
        assertThat(status().round).as("a freed plan is not made again at once").isEqualTo(1);
    }

    @Test
    void a_draft_whose_plan_was_freed_is_planned_again_when_it_is_ready() {
        allowOneDraft();
        shop.planRound();
        freePlan();
        assertThat(status().phase).isEqualTo(Phase.Drafted);

        shop.setDraft(false);
        shop.control();

        assertThat(status().round).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_refused_change_whose_plan_was_freed_still_follows_the_settings_and_the_state(boolean settings) {
        world.kube.client().resource(shop.change()).delete();
        shop.plan("{}".getBytes(StandardCharsets.UTF_8));
        freePlan();
        shop.attest();
        shop.control();
        assertThat(status().phase).isEqualTo(Phase.Refused);

        if (settings) {
            allowOneDraft();
            // Without an informer, only a restart empties the cache of settings.
            shop = new ShopAtWork(world);
        } else {
            world.stored("{\"version\": 4, \"serial\": 1, \"lineage\": \"l\", \"resources\": []}");
        }
        shop.control();

        assertThat(status().round).isEqualTo(2);
    }
}
