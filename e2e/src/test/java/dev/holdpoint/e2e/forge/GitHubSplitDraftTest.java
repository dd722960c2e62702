package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.follow.ReadyCommand;
import dev.holdpoint.cli.follow.StatusCommand;
import dev.holdpoint.cli.state.StateCli;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A draft that edits a module of three stacks, on the fake GitHub. */
@InPodLane
class GitHubSplitDraftTest extends OnSeveralStacks {
    @TempDir
    private Path home;

    GitHubSplitDraftTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void all_stacks_are_drafted_and_become_ready_together() throws Exception {
        install(false, true, settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().drafts = new DraftsSpec();
                stack.getSpec().drafts.maxOpen = 1;
            }
        });
        String cluster = "--kubeconfig=" + StateCli.on(shop.world.kube, home).kubeconfig();
        request("tags", inline(module("platform", "10.0.0.0/24")), spec -> spec.draft = true);
        stacks.workUntil(
                "the drafts",
                () -> "requester".equals(parent().nextActor)
                        && hosted.comments(number).toString().contains("Planned as a draft**"));

        assertThat(hosted.comments(number)).singleElement().asString().contains("holdpoint ready agents/tags");
        assertThat(hosted.page(number).draft()).isTrue();
        assertThat(hosted.page(number).reviewers()).isEmpty();
        assertThat(Cli.run(new StatusCommand(), "agents/tags", "--diff", "-o", "json", cluster)
                        .output())
                .containsPattern("\"state\" ?: ?\"draft\"")
                .contains("Stacks app, dns:", "Stack network:", "platform");
        hosted.advance(Duration.ofMinutes(1));
        approve("dora");

        assertThat(Cli.run(new ReadyCommand(), "agents/tags", "--wait=0", cluster)
                        .exit())
                .isZero();
        awaitReviews(branch(), 1, STACKS);
        assertThat(hosted.page(number).draft()).isFalse();
        approve("carl");
        awaitEnd(Phase.Superseded);

        assertThat(STACKS).allSatisfy(stack -> {
            assertThat(status(1, stack).round).isOne();
            assertThat(status(1, stack).approval.approvers).containsExactly("carl");
        });
    }
}
