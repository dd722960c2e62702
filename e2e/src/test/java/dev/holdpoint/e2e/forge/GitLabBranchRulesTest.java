package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The base branch's rules on the fake GitLab Premium, because GitLab Free has no required approvals. */
@InPodLane
class GitLabBranchRulesTest extends BranchRulesContract {
    GitLabBranchRulesTest() {
        super(folder -> {
            GitLabRepository hosted = GitLabRepository.premium(folder);
            // With GitLab's default method, a squash also gets a merge commit.
            hosted.project.mergeMethod = "ff";
            return hosted;
        });
    }

    @Test
    void the_operator_retries_the_job_that_its_plan_commit_cancelled() throws IOException {
        ((GitLabRepository) hosted).gitlab.pipelines.onChanges = Set.of("scan");
        install();
        hosted.protect(new HostedRepository.Protection(List.of("lint", "scan"), 0, false, false, true));
        shop.published();
        hosted.advance(Duration.ofSeconds(10));

        takeInUntil("the retry", () -> hosted.requests().stream().anyMatch(it -> it.endsWith("/retry")));
    }

    @Test
    void the_comment_warns_reviewers_against_rebasing() throws IOException {
        install(ForgeShop::asTeam);
        open("dora");
        nextChange();
        publish();

        assertThat(shop.comment()).contains("do not select", "Rebase");
    }
}
