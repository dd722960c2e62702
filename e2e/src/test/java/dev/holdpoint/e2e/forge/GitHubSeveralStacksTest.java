package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A pull request that edits several stacks, on the fake GitHub. */
class GitHubSeveralStacksTest extends SeveralStacksContract {
    private static final String RECORD = """
            resource "terraform_data" "record" {
              input = "%s"
              lifecycle {
                postcondition {
                  condition     = self.output == "right"
                  error_message = "The record is wrong."
                }
              }
            }
            """;

    GitHubSeveralStacksTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void without_a_bypass_a_failed_stack_blocks_no_other_once_the_extra_pull_request_is_reviewed() throws Exception {
        install(false, ForgeShop::asTeam);
        hosted.protect(new HostedRepository.Protection(List.of(), 1, false, true, false));
        String base = git("rev-parse", "main");
        WorkingCopy dora = cloneAs("dora");
        dora.commit(MODULE, module("platform", "10.0.0.0/24"))
                .commit("dns/record.tf", RECORD.formatted("wrong"))
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "Tags and a record", "");
        awaitReviews(BRANCH, 1, STACKS);
        approve("carl");

        stacks.workUntil(
                "the wait for a review",
                () -> Stream.of("app", "network")
                        .map(stack -> status(1, stack))
                        .allMatch(it -> it.phase == Phase.Applied && it.nextActor.equals("approvers")));
        long extra = number + 1;
        HostedRepository.PullRequestPage page = hosted.page(extra);
        assertThat(page.reviewers()).containsExactly(hosted.id("carl"));
        assertThat(page.body()).contains(hosted.page(number).url());
        assertThat(hosted.status(page.headCommit())).contains(State.SUCCESS);
        assertThat(hosted.status(git("rev-parse", BRANCH)).orElseThrow()).isNotEqualTo(State.SUCCESS);
        assertThat(git("rev-parse", "main")).isEqualTo(base);
        stacks.workUntil(
                "the link in the comment",
                () -> hosted.comments(number).toString().contains(page.url()));

        stacks.restart();
        workForSixSeconds();
        hosted.review("carl", extra, HostedRepository.ReviewAction.APPROVE);
        workForSixSeconds();
        assertThat(hosted.page(extra).state()).as("before the periodic check").isEqualTo(PullRequestState.Merged);
        stacks.workUntil(
                "the follow-up and the cleanup",
                () -> !stacks.changes(number, 2).isEmpty()
                        && git("for-each-ref", "refs/heads/holdpoint/_pr").isEmpty()
                        && Set.of(Phase.Refused, Phase.AwaitingApproval)
                                .contains(phases(2).get("dns")));
        assertThat(git("diff", "--name-only", base, "main")).isEqualTo(MODULE);
        assertThat(phases(2)).containsOnlyKeys("dns");
        assertThat(stacks.changes(number, 1).values())
                .allSatisfy(it -> assertThat(shop.world.context(it).state().getStatus().unmerged)
                        .isNull());

        dora.checkout(BRANCH).commit("dns/record.tf", RECORD.formatted("right")).push(BRANCH);
        awaitReviews(BRANCH, 3, List.of("dns"));
        approve("carl");
        awaitMerge();
        assertThat(git("diff", "--name-only", base, "main").lines()).containsExactly("dns/record.tf", MODULE);
        assertThat(hosted.pullRequests()).containsExactlyInAnyOrder(number, extra);
        verifyLedger();
    }

    private void workForSixSeconds() throws Exception {
        for (int polls = 0; polls < 3; polls++) {
            stacks.work();
        }
    }
}
