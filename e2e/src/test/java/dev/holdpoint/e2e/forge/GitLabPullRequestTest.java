package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.pullrequest.HeadWait;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

@InPodLane
class GitLabPullRequestTest extends PullRequestContract {
    GitLabPullRequestTest() {
        super(GitLabRepository::premium);
    }

    @Test
    void the_merge_waits_until_gitlab_has_seen_the_branch_without_its_preview() throws IOException {
        FakeGitLabProject project = ((GitLabRepository) hosted).project;
        shop().published();
        String base = project.head("main").orElseThrow();
        project.holdJobs();

        apply();
        assertThat(project.head(ForgeShop.BRANCH)).contains(shop.status().branch.changeCommit);
        assertThat(project.head("main")).contains(base);
        assertThat(shop.status().nextActor).isEqualTo("holdpoint");

        project.runJobs();
        shop.roles.control();
        shop.roles.syncPullRequest();
        assertThat(shop.status().pullRequest.state).isEqualTo(PullRequestState.Merged);
        assertThat(shop.page().mergeCommit()).isEqualTo(project.head("main"));
    }

    @Test
    void the_merge_waits_only_half_a_minute_for_a_forge_that_is_down() throws IOException {
        shop().published();
        HeadWait wait =
                new HeadWait(any -> hosted.forge("operator"), ((GitLabRepository) hosted).gitlab.server.clock());
        ThrowingCallable merge = () -> wait.await(shop.world.context(shop.roles.change()), 1, shop.status().plan.head);
        hosted.failWith(503);

        assertThatThrownBy(merge).isInstanceOf(Unavailable.class);
        hosted.advance(Duration.ofSeconds(29));
        assertThatThrownBy(merge).isInstanceOf(Unavailable.class);
        hosted.advance(Duration.ofSeconds(1));
        assertThatNoException().isThrownBy(merge);
    }
}
