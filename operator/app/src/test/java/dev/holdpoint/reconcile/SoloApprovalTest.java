package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RosterProfile;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.api.TouchNeed;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.runner.ApplyGate.Opening;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A team of one. Ben owns the agent, and the policy requires two approvals with two signed tags. */
@Tag("slow")
@Tag("release")
class SoloApprovalTest {
    private static final String REMARK = "no second person";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork roles;

    private void open(TouchNeed touch) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof ChangePolicy policy) {
                TierRule rule = new TierRule();
                rule.tier = TierName.Normal;
                rule.approvals = 2;
                rule.signedTags = 2;
                rule.touch = touch;
                policy.getSpec().tiers = List.of(rule);
            }
        };
        world = new ShopWorld(git);
        roles = new ShopAtWork(world);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void benAlone(long version, Boolean solo, String... signers) {
        ApproverRoster roster = world.shop.roster(version);
        roster.getSpec().people = List.of(roster.getSpec().people.getLast());
        roster.getSpec().settingsSigners = List.of("ben");
        roster.getSpec().profile = RosterProfile.Evaluation;
        roster.getSpec().solo = solo;
        world.kube.client().resource(world.shop.signed(roster, signers)).update();
    }

    private void record() {
        new SettingsRecorder(
                        world.kube.client(),
                        world.ports(),
                        repository -> new GitLedger(
                                world.ports().repositories().apply(repository),
                                world.shop.root(),
                                world.shop.key("attestor")),
                        new PendingSettings(new CanonicalSettings(), world.shop.root()))
                .record();
    }

    private void benApproves() {
        roles.vote("ben", 1, "approve");
        roles.attest();
    }

    private ChangeStatus status() {
        return roles.change().getStatus();
    }

    private String review() {
        return new BaseBranchShop(world, roles).review();
    }

    @Test
    void the_owner_of_the_agent_approves_alone_and_the_ledger_verifies() {
        open(TouchNeed.NotRequired);
        benAlone(2, true, "ada", "ben");
        // Before the ledger has the roster: the review must say it all the same.
        roles.publish();
        record();
        assertThat(review()).containsIgnoringCase(REMARK);
        assertThat(status().plan.required).isEqualTo(1);
        assertThat(status().plan.barred).isEmpty();
        roles.attest();
        assertThat(status().phase).isEqualTo(Phase.AwaitingApproval);

        benApproves();

        assertThat(status().approval.approvers).containsExactly("ben");
        roles.name(ShopAtWork.POD);
        assertThat(roles.open(roles.assignment())).isEqualTo(new Opening.Go(1, 1));
        Processes.must(world.clone, "git", "fetch", "-q", "origin");
        StringWriter said = new StringWriter();
        int exit = new CommandLine(new VerifyCommand())
                .setOut(new PrintWriter(said))
                .execute(
                        "--repo",
                        world.clone.toString(),
                        "--root",
                        world.shop.root().hex());
        assertThat(said.toString()).contains("SOUND");
        assertThat(exit).isZero();
    }

    @Test
    void a_required_hardware_key_is_still_required() {
        open(TouchNeed.Required);
        benAlone(2, true, "ada", "ben");
        record();
        roles.publish();

        benApproves();

        assertThat(status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(status().votes)
                .singleElement()
                .satisfies(vote -> assertThat(vote.person).isEqualTo("ben"));
    }

    @Test
    void one_person_without_the_option_stays_barred_and_switching_it_on_starts_a_new_round() {
        open(TouchNeed.NotRequired);
        benAlone(2, null, "ada", "ben");
        record();
        roles.publish();
        benApproves();
        assertThat(status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(status().plan.barred).containsExactly("ben");
        assertThat(review()).doesNotContainIgnoringCase(REMARK);

        benAlone(3, true, "ben");
        record();
        roles.attest();
        assertThat(status().phase).as("the old tag approves nothing").isEqualTo(Phase.AwaitingApproval);
        // The operator caches settings for two seconds, and this test runs no poller that would clear the cache.
        roles = new ShopAtWork(world);
        roles.publishRound();

        assertThat(status().round).isEqualTo(2);
        assertThat(review()).containsIgnoringCase(REMARK);
        benApproves();
        assertThat(status().phase).isEqualTo(Phase.Approved);
    }

    @Test
    void an_approval_that_was_given_alone_is_not_applied_after_a_second_person_joined() {
        open(TouchNeed.NotRequired);
        benAlone(2, true, "ada", "ben");
        record();
        roles.publish();
        benApproves();
        roles.name(ShopAtWork.POD);
        RunApi.Assignment assignment = roles.assignment();

        world.kube
                .client()
                .resource(world.shop.signed(world.shop.roster(3), "ben"))
                .update();
        record();

        assertThat(roles.open(assignment)).isInstanceOf(Opening.Stop.class);
        assertThat(roles.state().lock()).isEmpty();
    }
}
