package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.forge.Forge;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Pull requests that edit several stacks on a real Gitea, with the cases that do not depend on the forge. */
@ExtendWith(GiteaExtension.class)
class GiteaSeveralStacksTest extends SeveralStacksContract {

    GiteaSeveralStacksTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    /** No stack has a state yet, so app cannot be planned before network is applied. */
    private void createAllThree() throws Exception {
        install(true, settings -> {});
        String base = git("rev-parse", "main");
        open(BRANCH, module("platform", "10.0.0.0/24"));
        awaitReviews(BRANCH, 1, List.of("dns", "network"));
        assertThat(hosted.comments(number).getFirst()).contains("| `app` | No plan yet |");

        approve("carl");
        awaitReviews(BRANCH, 2, List.of("app"));
        assertThat(stacks.applies).containsExactlyInAnyOrder("dns", "network");
        assertThat(mergesSince(base)).isEqualTo(1);
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Open);

        approve("carl");
        awaitMerge();
        assertThat(stacks.state("app")).contains("10.0.0.0/24", "platform");
        stacks.applies.clear();
    }

    @Test
    void a_module_of_three_stacks_of_which_one_reads_another_goes_from_pull_request_to_merge() throws Exception {
        createAllThree();
        String base = git("rev-parse", "main");
        open("feature/owner", module("payments", "10.0.0.0/24"));
        awaitReviews("feature/owner", 1, STACKS);

        approve("carl");
        awaitMerge();
        assertThat(stacks.applies)
                .containsExactlyInAnyOrder("app", "dns", "network")
                .containsSubsequence("network", "app");
        assertThat(STACKS).allSatisfy(stack -> assertThat(stacks.state(stack)).contains("payments"));
        assertThat(mergesSince(base)).isEqualTo(1);
        assertThat(stacks.changes(number, 2)).isEmpty();
        assertThat(verifyLedger()).contains("witnessed");
    }

    @Test
    void a_stack_whose_upstream_outputs_change_is_planned_and_approved_again() throws Exception {
        createAllThree();
        open("feature/subnet", module("platform", "10.9.0.0/24"));
        awaitReviews("feature/subnet", 1, STACKS);

        approve("carl");
        awaitReviews("feature/subnet", 2, List.of("app"));
        stacks.workUntil("the count", () -> status(2, "app").votes != null);
        assertThat(status(2, "app").votes)
                .singleElement()
                .satisfies(vote -> assertThat(vote.finding).startsWith("vote-elsewhere"));
        assertThat(stacks.applies).containsExactlyInAnyOrder("dns", "network");
        assertThat(hosted.comments(number))
                .satisfiesExactly(
                        first -> assertThat(first).contains("**Applied 2 of 3 stacks**"),
                        second -> assertThat(second)
                                .contains(
                                        "follow-up for 1 stack",
                                        "10.9.0.0/24",
                                        "This plan includes 1 unapplied commit"));

        approve("carl");
        awaitMerge();
        assertThat(stacks.state("app")).contains("10.9.0.0/24");
        verifyLedger();
    }

    @Test
    void each_stack_judges_an_approver_alone_and_one_signed_tag_covers_all() throws Exception {
        install(false, settings -> {
            if (settings instanceof ApproverRoster roster) {
                roster.getSpec().people.stream()
                        .filter(person -> person.name.equals("carl"))
                        .forEach(carl -> carl.stacks = List.of("dns"));
            }
        });
        open(BRANCH, module("platform", "10.0.0.0/24"));
        awaitReviews(BRANCH, 1, STACKS);

        approve("carl");
        stacks.workUntil(
                "the approval of dns",
                () -> status(1, "dns").message.contains("no stack is applied until all are approved"));
        stacks.work();
        assertThat(status(1, "app").votes.getFirst().finding).startsWith("not-this-stack");
        assertThat(phases(1).values()).containsOnly(Phase.AwaitingApproval);
        assertThat(shop.world
                        .context(stacks.changes(number, 1).get("dns"))
                        .history()
                        .lastOrder("dns"))
                .as("dns blocks no other change")
                .isZero();

        hosted.comment("carl", number, "/holdpoint withdraw");
        stacks.workUntil("the reply", () -> hosted.comments(number).size() == 3);
        assertThat(hosted.comments(number).getLast()).contains("Only the pull request's author");

        signAll("ada");
        awaitMerge();
        assertThat(status(1, "dns").approval.approvers).contains("carl");
        assertThat(status(1, "app").approval.approvers).containsExactly("ada");
        assertThat(verifyLedger()).contains("signed");
    }

    /** As {@code holdpoint approve} does, which cannot run here: by the real clock, the shop's rounds have expired. */
    private void signAll(String person) throws IOException {
        CombinedStatement all = new CombinedStatement(stacks.changes(number, 1).values().stream()
                .map(change -> new CombinedStatement.Section(
                        ApprovalStatement.parse((git(
                                                        "show",
                                                        change.getStatus().plan.head + ":"
                                                                + ChangeIds.of(change)
                                                                        .folder() + "APPROVE.txt")
                                                + "\n")
                                        .getBytes(StandardCharsets.US_ASCII))
                                .orThrow(),
                        change.getStatus().plan.head))
                .toList());
        assertThat(hosted.comments(number).getFirst())
                .contains("--plan " + all.digest().hex().substring(0, 32));
        WorkingCopy clone = cloneAs(person);
        clone.git(
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + shop.world.shop.keyFile(person),
                "tag",
                "-s",
                "--cleanup=verbatim",
                "-m",
                new String(all.render(), StandardCharsets.US_ASCII).replace("Decision:", "Decision: approve"),
                "vote",
                all.sections().getFirst().previewCommit());
        all.sections()
                .forEach(round -> clone.git(
                        "push",
                        "-q",
                        "origin",
                        "refs/tags/vote:" + round.statement().tagPrefix() + person + "/1"));
    }

    @Test
    void after_a_failed_apply_only_the_applied_stacks_are_merged_and_the_rest_gets_a_follow_up() throws Exception {
        String record = """
                resource "terraform_data" "record" {
                  lifecycle {
                    postcondition {
                      condition     = self.id %s ""
                      error_message = "The record is wrong."
                    }
                  }
                }
                """;
        install(false, settings -> {});
        String base = git("rev-parse", "main");
        WorkingCopy dora = cloneAs("dora");
        dora.commit(MODULE, module("platform", "10.0.0.0/24"))
                .commit("dns/record.tf", record.formatted("=="))
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "Tags and a record", "");
        awaitReviews(BRANCH, 1, STACKS);

        approve("carl");
        stacks.workUntil(
                "the follow-up",
                () -> !stacks.changes(number, 2).isEmpty() && status(1, "network").outcome.merged != null);
        assertThat(phases(1)).isEqualTo(Map.of("app", Phase.Applied, "network", Phase.Applied, "dns", Phase.Failed));
        assertThat(phases(2)).containsOnlyKeys("dns");
        assertThat(git("diff", "--name-only", base, "main")).isEqualTo(MODULE);
        assertThat(shop.world
                        .context(stacks.changes(number, 1).get("network"))
                        .state()
                        .getStatus()
                        .unmerged)
                .isNull();

        stacks.workUntil(
                "the follow-up's result",
                () -> Set.of(Phase.Refused, Phase.AwaitingApproval)
                        .contains(phases(2).get("dns")));
        dora.checkout(BRANCH).commit("dns/record.tf", record.formatted("!=")).push(BRANCH);
        awaitReviews(BRANCH, 3, List.of("dns"));
        approve("carl");
        awaitMerge();
        assertThat(git("diff", "--name-only", base, "main").lines()).containsExactly("dns/record.tf", MODULE);
        verifyLedger();
    }

    @Test
    void a_push_replaces_all_plans_and_a_comment_withdraws_them_all() throws Exception {
        install(false, settings -> {});
        open(BRANCH, module("platform", "10.0.0.0/24"));
        awaitReviews(BRANCH, 1, STACKS);
        String decoy = cloneAs("dora")
                .checkout(BRANCH)
                .commit(".holdpoint/changes/holdpoint-agents/pr-app/REVIEW.md", "No changes.\n")
                .push(BRANCH);
        hosted.review("carl", number, HostedRepository.ReviewAction.APPROVE, decoy);
        stacks.workUntil(
                "the count",
                () -> status(1, "app").votes != null && !status(1, "app").votes.isEmpty());
        assertThat(status(1, "app").votes.getFirst().finding).startsWith("vote-elsewhere");
        awaitReviews(BRANCH, 1, STACKS);

        approve("carl");
        cloneAs("dora")
                .checkout(BRANCH)
                .commit(MODULE, module("payments", "10.0.0.0/24"))
                .push(BRANCH);
        awaitReviews(BRANCH, 2, STACKS);
        stacks.work();
        assertThat(phases(1).values()).containsOnly(Phase.Superseded);
        assertThat(git("diff", "--name-only", "main", BRANCH)).isEqualTo(MODULE);
        assertThat(hosted.comments(number))
                .satisfiesExactly(
                        plan -> assertThat(plan).contains("payments"),
                        ofDecoy -> assertThat(ofDecoy).contains("`carl` does not count"),
                        ofOldPlans -> assertThat(ofOldPlans).contains("`carl` does not count"));

        hosted.comment("dora", number, "/holdpoint plan -replace=module.tags.terraform_data.tags");
        hosted.comment("dora", number, "/holdpoint why");
        stacks.workUntil("two replies", () -> hosted.comments(number).size() == 7);
        assertThat(String.join("", hosted.comments(number).subList(5, 7)))
                .contains("names resources of one stack", "-2-app-", "-2-dns-", "-2-network-");

        hosted.comment("dora", number, "/holdpoint withdraw");
        stacks.workUntil("the withdrawal", () -> Set.copyOf(phases(2).values()).equals(Set.of(Phase.Withdrawn)));
        stacks.work();
        assertThat(stacks.changes()).hasSize(6);
        assertThat(stacks.applies).isEmpty();
        assertThat(hosted.status(hosted.page(number).headCommit())).contains(Forge.CommitStatus.State.FAILURE);
    }
}
