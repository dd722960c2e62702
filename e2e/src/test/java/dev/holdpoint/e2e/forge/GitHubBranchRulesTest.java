package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The base branch's rules on the fake GitHub. */
@InPodLane
class GitHubBranchRulesTest extends BranchRulesContract {
    GitHubBranchRulesTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void a_moved_approval_counts_only_if_it_was_recorded_and_until_it_is_dismissed() throws IOException {
        install(ForgeShop::asTeam);
        hosted.protect(new HostedRepository.Protection(List.of("ci"), 0, false, false, true));
        shop.published().approve("carl");
        attestUntil("the wait for the check", () -> shop.status().branchWait != null);
        shop.approve("ada");
        cloneAs("operator").commit("other/README", "hello\n").push("main");

        hosted.updateBranch("ben", shop.number());

        assertThat(hosted.forge("attestor").reviews(shop.number()))
                .extracting(ForgeReview::commit)
                .containsExactly("", "");
        attestUntil(
                "the new head",
                () -> shop.status().branchWait != null
                        && shop.status().branchWait.head.equals(shop.page().headCommit()));
        assertThat(recordedReviewers()).containsExactly("carl");
        hosted.dismiss("carl", shop.number());
        attestUntil("the dismissal", () -> recordedReviewers().isEmpty());
    }

    private List<String> recordedReviewers() {
        ChangeContext context = shop.world.context(shop.roles.change());
        return context.history().reviews(context.uid(), 1).stream()
                .map(ReviewWitnessed::person)
                .toList();
    }

    @Test
    void a_push_that_fails_inside_github_is_an_outage_and_no_missing_right() throws IOException {
        install();
        shop.published();
        ChangeContext context = shop.world.context(shop.roles.change());
        List<RefMove> moves =
                List.of(new RefMove("refs/heads/topic", Optional.empty(), Optional.of(context.baseHead())));
        BareRepository server = ((GitHubRepository) hosted).state.git;

        for (String failure : List.of(
                "Unable to determine if workflow can be created or updated due to timeout; `workflows` scope may be required.",
                "fatal error in commit_refs",
                "Internal Server Error")) {
            server.rejectPushes(failure);
            assertThatThrownBy(() -> context.repository().push(moves))
                    .isInstanceOf(Unavailable.class)
                    .hasMessageContaining(failure);
        }
        server.rejectPushes("path: Internal Server Error");
        assertThat(context.repository().push(moves)).isInstanceOf(PushResult.Denied.class);
    }
}
