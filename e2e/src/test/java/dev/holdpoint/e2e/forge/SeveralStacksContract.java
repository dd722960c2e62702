package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.run.RunKind;
import org.junit.jupiter.api.Test;

/** A pull request that edits several stacks, on every forge. */
abstract class SeveralStacksContract extends OnSeveralStacks {

    SeveralStacksContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @Test
    void one_review_approves_three_stacks_which_are_merged_once() throws Exception {
        install(false, settings -> {});
        String base = git("rev-parse", "main");
        open(BRANCH, module("platform", "10.0.0.0/24"));

        stacks.playing = run -> false;
        stacks.workUntil(
                "three plan runs at once",
                () -> stacks.runs.waiting().stream()
                                .filter(run -> run.kind() == RunKind.PLAN)
                                .count()
                        == 3);
        stacks.playing = run -> true;
        awaitReviews(BRANCH, 1, STACKS);

        assertThat(git("rev-list", "--count", base + ".." + BRANCH))
                .as("the author's commit alone")
                .isEqualTo("1");
        assertThat(hosted.comments(number))
                .singleElement()
                .asString()
                .contains(
                        "**Waiting for approval** · 3 stacks",
                        "## Stacks `app`, `dns`",
                        "## Stack `network`",
                        "holdpoint approve " + number + " --plan ",
                        "holdpoint approve holdpoint-agents/pr-")
                .doesNotContain("does not cover");

        approve("carl");
        stacks.playing = run -> run.kind() != RunKind.APPLY || !run.stack().equals("app");
        stacks.workUntil(
                "the apply run of app",
                () -> stacks.runs.waiting().stream()
                        .anyMatch(run ->
                                run.kind() == RunKind.APPLY && run.stack().equals("app")));
        stacks.workUntil("the other applies", () -> stacks.applies.size() == 2);
        stacks.restart();
        stacks.work();
        assertThat(stacks.applies).containsExactlyInAnyOrder("dns", "network");
        assertThat(status(1, "network").message).contains("merged together with the other stacks: app");
        assertThat(git("rev-parse", "main")).isEqualTo(base);

        stacks.playing = run -> true;
        awaitMerge();
        assertThat(STACKS).allSatisfy(stack -> assertThat(stacks.state(stack)).contains("platform"));
        assertThat(mergesSince(base)).isEqualTo(1);
        assertThat(git("log", "-1", "--format=%P", "main").split(" "))
                .contains(STACKS.stream()
                        .map(stack -> status(1, stack).branch.changeCommit)
                        .toArray(String[]::new));
        assertThat(git("diff", "--name-only", base, "main")).isEqualTo(MODULE);
        assertThat(hosted.comments(number)).singleElement().asString().contains("**Applied** · 3 stacks");
        assertThat(hosted.status(hosted.page(number).headCommit())).contains(State.SUCCESS);
        assertThat(stacks.changes()).hasSize(3);
        assertThat(verifyLedger()).contains("witnessed");
    }

    @Test
    void an_agents_change_gets_one_pull_request_for_three_stacks() throws Exception {
        installAdopted(false);
        String base = git("rev-parse", "main");
        request("tags", inline(module("platform", "10.0.0.0/24")));
        awaitReviews(branch(), 1, STACKS);
        approve("carl");
        awaitEnd(Phase.Superseded);

        assertThat(stacks.applies).containsExactlyInAnyOrderElementsOf(STACKS);
        assertThat(mergesSince(base)).isEqualTo(1);
        assertThat(hosted.pullRequests()).containsExactly(number);
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Merged);
        assertThat(hosted.comments(number)).singleElement().asString().contains("**Applied** · 3 stacks");
    }
}
