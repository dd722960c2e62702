package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.e2e.forge.HostedRepository.ReviewAction;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.BusyShop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts the requests of the real operator and attestor on the fake GitLab. */
@InPodLane
class GitLabRequestsTest extends OnForge {
    private BusyShop roles;

    GitLabRequestsTest() {
        super(GitLabRepository::hostedFree);
    }

    private void run(int polls) {
        for (int poll = 0; poll < polls; poll++) {
            roles.poll();
            hosted.advance(Duration.ofSeconds(10));
        }
    }

    private void start() {
        Forge operator = hosted.forge("operator");
        Forge attestor = hosted.forge("attestor");
        roles.start(any -> operator, any -> attestor);
    }

    private void restart() {
        start();
        roles.poll();
        roles.names().forEach(roles::render);
        run(3);
    }

    private long number(String change) {
        return roles.status(change).pullRequest.number;
    }

    @Test
    void a_restart_reads_only_the_merge_requests_with_a_review_or_a_new_pipeline() throws IOException {
        FakeGitLab gitlab = ((GitLabRepository) hosted).gitlab;
        roles = new BusyShop(shop().world, gitlab.server.clock(), () -> {});
        start();
        List.of("idle", "reviewed", "rebuilt").forEach(roles::open);
        hosted.advance(Duration.ofMinutes(2));
        restart();
        run(5);
        hosted.review("carl", number("reviewed"), ReviewAction.APPROVE);
        String head =
                gitlab.project.mergeRequests.get(number("rebuilt")).latest().head();
        long pipeline = gitlab.pipelines.start(head);
        hosted.advance(Duration.ofMinutes(2));
        int before = hosted.requests().size();

        restart();

        assertThat(roles.status("reviewed").phase).isEqualTo(Phase.Approved);
        assertThat(gitlab.pipelines.jobs(pipeline))
                .extracting(FakeGitLabPipelines.Job::state)
                .containsExactly("pending");
        assertThat(hosted.requests().stream().skip(before))
                .anyMatch(it -> it.contains("/merge_requests/" + number("rebuilt")))
                .noneMatch(it -> it.matches(".*/merge_requests/" + number("idle") + "\\b.*"))
                .noneMatch(it -> it.contains("state=opened"));
    }
}
