package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeSummary;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A commit with a new capability is planned only after an eligible person has allowed it. */
@Tag("slow")
@Tag("release")
final class CapabilityGateTest {

    private static final String FILE = "shop/read.tf";
    private static final String READ = "locals { key = file(uuidv5(\"url\", local.name)) }\nlocals { name = \"%s\" }\n";

    private ShopWorld world;
    private ShopAtWork roles;
    private BaseBranchShop shop;

    @BeforeEach
    void open(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
            }
        };
        world = new ShopWorld(git);
        roles = new ShopAtWork(world);
        shop = new BaseBranchShop(world, roles);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ChangeStatus status() {
        return roles.change().getStatus();
    }

    private void assertHeld() {
        roles.control();
        assertThat(status().phase).isEqualTo(Phase.Planning);
        assertThat(status().nextActor).isEqualTo("approvers");
        assertThat(status().permission.allowedBy).isNull();
        assertThat(world.runs.sights).doesNotContainKey(RunKind.PLAN);
        RunApi.RunPod pod =
                new RunApi.RunPod(RunKind.PLAN, "ns", "pod", "uid", "plan-9", ShopWorld.UID, status().round);
        assertThat(roles.controller().desk().assignment(pod))
                .as("what a pod that is there anyway gets")
                .isEmpty();
    }

    private String tag(String person) {
        return "holdpoint/agents/more-memory/allow/"
                + status().permission.commit.substring(0, 12) + "/" + person;
    }

    @Test
    void a_capability_of_the_commit_last_applied_runs() {
        shop.push("ben", FILE, READ.formatted("a.txt"));
        shop.recordApply();

        roles.publish();

        assertThat(status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(status().permission).isNull();
        assertThat(shop.review()).doesNotContain("capability-");
    }

    @Test
    void one_that_was_only_pushed_to_the_base_branch_waits_for_an_eligible_person_and_is_then_tier_high() {
        shop.recordApply();
        shop.push("ben", FILE, READ.formatted("a.txt"));
        world.change(Phase.Pending);

        assertHeld();
        assertThat(status().permission.capabilities)
                .extracting(it -> it.rule + " " + it.address)
                .containsExactly("capability-file-read shop/read.tf:1");
        assertThat(status().message)
                .contains("holdpoint allow agents/more-memory --commit " + status().branch.changeCommit)
                .doesNotContain("/holdpoint allow");
        assertThat(new PullRequestText(roles.change()).comment("", Optional.empty(), "", "", 60_000))
                .contains(
                        "Waiting for permission to plan",
                        "shop/read.tf:1",
                        "holdpoint allow agents/more-memory --commit " + status().branch.changeCommit);

        shop.allow("ben", tag("ben"), status().permission.commit);
        assertHeld();
        assertThat(status().message).as("ben owns the agent").contains("ben may not approve this change");

        shop.allow("ada", tag("ada"), status().permission.commit);
        roles.publishRound();
        assertThat(status().permission.allowedBy).isEqualTo("ada");
        assertThat(status().tier).isEqualTo(TierName.High);
        assertThat(shop.review()).contains("capability-file-read");
        roles.vote("ada", 1, "approve");
        roles.attest();
        assertThat(status().votes)
                .as("the attestor derives the same review")
                .extracting(it -> it.person + " " + it.finding)
                .containsExactly("ada null");
    }

    @Test
    void the_ledger_keeps_how_long_the_change_waited_and_its_tier() {
        shop.recordApply();
        shop.push("ben", FILE, READ.formatted("a.txt"));
        world.change(Phase.Pending);
        assertHeld();
        roles = new ShopAtWork(world, Shop.NOW.plusSeconds(300));
        assertHeld();
        shop.allow("ada", tag("ada"), status().permission.commit);
        roles = new ShopAtWork(world, Shop.NOW.plusSeconds(600));
        roles.publishRound();
        roles = new ShopAtWork(world, Shop.NOW.plusSeconds(900));

        roles.withdraw();
        roles.control();
        roles.attest();

        ChangeSummary.Permission waited =
                new ChangeSummary.Permission(Shop.NOW, Optional.of(Shop.NOW.plusSeconds(600)));
        assertThat(world.git.append().proven().getLast().fact())
                .isInstanceOfSatisfying(
                        ChangeEnded.class,
                        end -> assertThat(end.summary())
                                .contains(new ChangeSummary(
                                        Shop.STACK, false, Shop.NOW, Optional.of(Tier.HIGH), Optional.of(waited))));
    }

    @Test
    void a_permission_covers_one_commit_and_no_other_tag_stands_in() {
        shop.recordApply();
        shop.push("ben", FILE, READ.formatted("a.txt"));
        world.change(Phase.Pending);
        assertHeld();
        String first = status().permission.commit;
        shop.allow("ada", tag("ada"), first);
        shop.push("ben", FILE, READ.formatted("b.txt"));

        assertHeld();
        assertThat(status().permission.commit).isNotEqualTo(first);

        shop.allow("ada", tag("old"), first);
        shop.allow("ada", "v1", status().permission.commit);
        shop.git("ben", "push", "-q", "origin", "refs/tags/v1:refs/tags/" + tag("ada"));
        assertHeld();
    }

    @Test
    void the_signed_baseline_counts_until_a_later_commit_is_applied() {
        String reviewed = shop.push("ben", FILE, READ.formatted("a.txt"));
        world.change(Phase.Pending);
        assertHeld();

        shop.signStack(stack -> stack.capabilities.baseline = reviewed);
        roles.control();
        assertThat(status().permission).isNull();
        assertThat(world.runs.sights).containsKey(RunKind.PLAN);
    }

    @Test
    void the_signed_baseline_cannot_bring_back_a_capability_that_was_removed() {
        String reviewed = shop.push("ben", FILE, READ.formatted("a.txt"));
        shop.push("ben", FILE, "");
        shop.recordApply();
        shop.signStack(stack -> stack.capabilities.baseline = reviewed);
        shop.push("ben", FILE, READ.formatted("a.txt"));
        world.change(Phase.Pending);

        assertHeld();
    }

    private String allowUnderEdition(int edition) {
        world.signPolicy(policy -> policy.edition = edition);
        assertHeld();
        shop.allow("ada", tag("ada"), status().permission.commit);
        return status().permission.commit;
    }

    @ParameterizedTest
    @CsvSource({"1,", "2, ada"})
    void from_edition_2_a_permission_survives_an_edit_of_other_inputs_but_not_of_its_own(
            int edition, String allowedBy) {
        shop.push("ben", FILE, READ.formatted("a.txt"));
        world.change(Phase.Pending);
        String first = allowUnderEdition(edition);
        roles.publishRound();

        shop.push("ben", "shop/other.tf", "locals { other = 1 }\n");
        roles = shop.restart();
        roles.control();
        assertThat(status().round).isEqualTo(2);
        assertThat(status().permission.commit).isNotEqualTo(first);
        assertThat(status().permission.allowedBy).isEqualTo(allowedBy);

        shop.push("ben", FILE, READ.formatted("b.txt"));
        assertHeld();
    }

    @Test
    void other_edits_need_a_new_permission_although_the_capabilities_are_the_same() {
        shop.commit("ben", FILE, READ.formatted("a.txt"), "Read");
        shop.git("ben", "push", "-q", "origin", "HEAD:refs/heads/agents/read");
        world.pushed("refs/heads/agents/read", Phase.Pending);
        String first = allowUnderEdition(2);

        shop.commit("ben", "shop/other.tf", "output \"key\" { value = local.key }\n", "Show");
        shop.git("ben", "push", "-q", "origin", "HEAD:refs/heads/agents/read");

        assertHeld();
        assertThat(status().permission.commit).isNotEqualTo(first);
    }

    @Test
    void a_program_of_the_baseline_is_only_noted_under_edition_2() throws IOException {
        world.signPolicy(policy -> policy.edition = 2);
        shop.recordApply();
        ObjectNode plan = (ObjectNode) new ObjectMapper().readTree(roles.rendered());
        plan.withArray("/configuration/root_module/resources")
                .addObject()
                .put("address", "data.external.x")
                .put("mode", "data")
                .put("type", "external")
                .put("name", "x");

        roles.plan(new ObjectMapper().writeValueAsBytes(plan));

        assertThat(status().findings)
                .extracting(it -> it.severity + " " + it.rule)
                .contains("note code-runs");
        assertThat(status().tier).isEqualTo(TierName.Normal);
    }
}
