package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.cli.approval.SkipStagingCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The staging gate with the real operator, attestor, apply gate and engine. */
class StagingFirstTest extends OnStaging {

    private static final List<String> BOTH = List.of("prod", "stage");
    private static final String PLATFORM = module("platform", "10.0.0.0/24");
    private static final String PAYMENTS = module("payments", "10.0.0.0/24");
    private static final String FAILING = """
            resource "terraform_data" "record" {
              lifecycle {
                postcondition {
                  condition     = self.id == ""
                  error_message = "The record is wrong."
                }
              }
            }
            """;

    StagingFirstTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void one_review_applies_staging_then_production_and_shows_what_only_production_does() throws Exception {
        installStaging("stage", null);
        String base = git("rev-parse", "main");
        cloneAs("dora")
                .commit(MODULE, PLATFORM)
                .commit("prod/alarm.tf", "resource \"terraform_data\" \"alarm\" {\n  triggers_replace = 1\n}\n")
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "Tags and an alarm", "");
        awaitReviews(BRANCH, 1, BOTH);
        approve("carl");
        awaitMerge();

        assertThat(stacks.applies).containsExactly("stage", "prod");
        assertThat(mergesSince(base)).isEqualTo(1);
        assertThat(hosted.comments(number))
                .singleElement()
                .asString()
                .contains(
                        "only after the stack stage has applied the same `" + MODULE + "`",
                        "Not tested in staging, because the stack stage does not use them: `prod/alarm.tf`",
                        "**Staging: passed.** The stack stage applied the shared inputs at ");
        assertThat(verifyLedger()).contains("after order 1 of stage");

        cloneAs("dora")
                .commit(MODULE, PAYMENTS)
                .commit("prod/alarm.tf", "resource \"terraform_data\" \"alarm\" {\n  triggers_replace = 2\n}\n")
                .push("feature/alarm");
        number = hosted.open("dora", "feature/alarm", "Another alarm", "");
        awaitReviews("feature/alarm", 1, BOTH);
        stacks.workUntil(
                "the comparison", () -> hosted.comments(number).getFirst().contains("not in staging's plan"));

        assertThat(status(1, "prod").staging.extraDestroys).containsExactly("replace terraform_data.alarm");
        assertThat(status(1, "prod").staging.untested).containsExactly("prod/alarm.tf");
    }

    @Test
    void during_a_soak_staging_merges_and_production_waits_as_a_follow_up() throws Exception {
        installStaging("stage", "4d");
        open(BRANCH, PLATFORM);
        awaitReviews(BRANCH, 1, BOTH);
        approve("carl");
        awaitReviews(BRANCH, 2, List.of("prod"));
        approve("carl");
        stacks.workUntil("the soak", () -> status(2, "prod").message.contains("the soak of 4d ends at"));

        assertThat(stacks.applies).containsExactly("stage");
        assertThat(git("show", "main:" + MODULE)).contains("platform");
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Open);
        Instant end = Instant.parse(status(2, "prod").staging.soakEnds);
        assertThat(end)
                .isEqualTo(Instant.parse(status(2, "prod").staging.appliedAt).plus(Duration.ofDays(4)));

        shop.world.now = end;
        awaitMerge();

        assertThat(stacks.applies).as("after longer than a round lasts").containsExactly("stage", "prod");
        assertThat(stacks.state("prod")).contains("platform");
        assertThat(verifyLedger()).contains("after order 1 of stage");
    }

    @Test
    void other_content_and_a_failed_apply_do_not_satisfy_the_gate() throws Exception {
        installStaging("stage", null);
        approved("other", "stage", Map.of(MODULE, PAYMENTS));
        awaitMerged("other");
        approved("production", "prod", Map.of(MODULE, PLATFORM));
        awaitHeld("production", StagingState.Waiting, "has not applied this content of `" + MODULE + "`");
        assertThat(status("production").nextActor).isEqualTo("requester");

        approved("broken", "stage", Map.of(MODULE, PLATFORM, "stage/record.tf", FAILING));
        awaitHeld("production", StagingState.Waiting, "failed to apply the shared inputs, in the change agents/broken");
        assertThat(status("broken").phase).isEqualTo(Phase.Failed);
        assertThat(stacks.applies).containsOnly("stage");

        approved("fixed", "stage", Map.of(MODULE, PLATFORM, "stage/record.tf", FAILING.replace("==", "!=")));
        awaitMerged("fixed");
        stacks.workUntil("production", () -> status("production").round == 2);
        approveRound("production", 2);
        awaitMerged("production");

        assertThat(stacks.state("prod")).contains("platform");
        assertThat(status("production").staging.change).isEqualTo("agents/fixed");
    }

    @Test
    void two_people_who_did_not_ask_for_the_change_can_skip_staging() throws Exception {
        installStaging("stage", "1h");
        open(BRANCH, PLATFORM);
        awaitReviews(BRANCH, 1, BOTH);
        String change = "holdpoint-agents/"
                + stacks.changes(number, 1).get("prod").getMetadata().getName();

        assertThat(skip(change, "ada", "ada")).contains("may skip staging");
        assertThat(skip(change, "carl", "ada")).contains("may skip staging");
        stacks.workUntil(
                "one signature",
                () -> hosted.comments(number)
                        .getFirst()
                        .contains("the tag is signed by ada and has another person's name"));
        assertThat(status(1, "prod").staging.skippedBy).containsExactly("ada");
        assertThat(status(1, "prod").staging.state).isEqualTo(StagingState.Waiting);

        skip(change, "ben", "ben");
        stacks.workUntil("two signatures", () -> status(1, "prod").staging.state == StagingState.Skipped);
        assertThat(status(1, "prod").phase).as("a skip is no approval").isEqualTo(Phase.AwaitingApproval);
        stacks.playing = run -> run.stack().equals("prod");
        approve("carl");
        stacks.workUntil("production", () -> status(1, "prod").phase == Phase.Applied);

        assertThat(stacks.applies).containsExactly("prod");
        assertThat(verifyLedger()).contains("staging skipped by ada, ben");
    }

    @Test
    void an_unknown_staging_stack_holds_the_plan_and_the_agents_owner_cannot_skip() throws Exception {
        installStaging("stgae", null);
        approved("production", "prod", Map.of(MODULE, PLATFORM));
        awaitHeld("production", StagingState.Invalid, "has no signed stack of that name");
        assertThat(status("production").nextActor).isEqualTo("platform");

        skip("agents/production", "ada", "ada");
        skip("agents/production", "ben", "ben");
        stacks.work();

        assertThat(status("production").staging.skippedBy).containsExactly("ada");
        assertThat(status("production").staging.ignoredSkips)
                .singleElement()
                .asString()
                .contains("owns the agent");
        assertThat(stacks.applies).isEmpty();
        assertThat(comment("production")).contains("**Staging: wrong settings.**");
    }

    private String skip(String change, String person, String keyOf) throws IOException {
        WorkingCopy clone = cloneAs(person);
        clone.git("config", "user.signingkey", shop.world.shop.keyFile(keyOf).toString());
        // The command's git inherits this process's GIT_SSL_CAINFO, which would override the clone's CA file.
        clone.git("remote", "set-url", "origin", git("rev-parse", "--absolute-git-dir"));
        StringWriter out = new StringWriter();
        int exit = new CommandLine(new SkipStagingCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(change, "--as", person, "--reason", "Checkout is down.", "--repo", clone.folder.toString());
        assertThat(exit).as(out.toString()).isZero();
        return out.toString();
    }
}
