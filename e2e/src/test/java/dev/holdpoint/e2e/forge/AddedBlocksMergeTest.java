package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.StackTrigger;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Changes that add blocks at the same place of a file, with the real engine on the fake GitHub. */
class AddedBlocksMergeTest extends OnAddedBlocks {
    AddedBlocksMergeTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void two_additions_at_the_end_of_a_file_are_approved_once_and_squashed() throws Exception {
        squashBoth(FILE);
    }

    @Test
    void two_additions_to_a_shared_module_are_applied_to_every_stack() throws Exception {
        squashBoth(MODULE);
        assertThat(STACKS).allSatisfy(stack -> assertThat(stacks.state(stack)).contains("\"web\"", "\"db\""));
    }

    @Test
    void the_operators_own_merge_keeps_both_additions() throws Exception {
        start(settings -> {});
        applyBoth(FILE);
        assertThat(hosted.page(status("db").pullRequest.number).state()).isEqualTo(PullRequestState.Merged);
    }

    @Test
    void a_repository_that_only_rebases_gets_the_second_addition_by_an_extra_pull_request() throws Exception {
        start(ForgeShop::asTeam);
        hosted.protect(new HostedRepository.Protection(List.of(), 0, false, false, false));
        ((GitHubRepository) hosted).state.mergeMethods = Set.of("rebase");
        applyBoth(FILE);
        assertThat(hosted.pullRequests()).hasSize(4);
    }

    @Test
    void a_pushed_addition_that_is_planned_again_is_mergeable_before_anybody_approves_it() throws Exception {
        start(ForgeShop::asTeam);
        cloneAs("dora").commit(FILE, CALL + block("db")).push("agents/db");
        ChangeSource pushed = new ChangeSource();
        pushed.git = new GitSource();
        pushed.git.ref = "refs/heads/agents/db";
        request("db", pushed);
        append(FILE, "web");
        awaitCounted("web", "db");
        click("web");
        awaitMerged("web");

        stacks.workUntil("the update", () -> git("show", branch() + ":" + FILE).contains("web"));
        stacks.workUntil("the new plan", () -> status("db").round == 2);
        awaitCounted("db");
        assertThat(git("diff", "main..." + branch()))
                .contains("+# The db server.")
                .doesNotContain("+# The web");
        click("db");
        awaitMerged("db");
        assertThat(onMain(FILE)).isEqualTo(CALL + block("web") + block("db"));
    }

    @Test
    void an_addition_that_reaches_main_during_the_apply_is_kept() throws Exception {
        start(ForgeShop::asTeam);
        append(FILE, "db");
        awaitCounted("db");
        WorkingCopy ada = cloneAs("ada").commit(FILE, CALL + block("web"));
        stacks.duringApply = () -> ada.push("main");
        click("db");
        awaitMerged("db");

        assertThat(onMain(FILE)).isEqualTo(CALL + block("web") + block("db"));
        assertThat(hosted.pullRequests()).hasSize(1);
    }

    @Test
    void the_scan_reads_the_merged_file() throws Exception {
        start(settings -> {});
        ChangeSource source = inline(CALL + "\nmodule \"remote\" {\n  source = \"https://example.com/m.zip\"\n}\n");
        source.files.getFirst().path = FILE;
        source.baseCommit = git("rev-parse", "main");
        cloneAs("ada").commit(FILE, CALL + block("web")).push("main");
        request("remote", source);

        stacks.workUntil("the refusal", () -> parent().phase == Phase.Refused);
        assertThat(shop.world.kube.client().getKubernetesSerialization().asJson(parent().findings))
                .contains("main.tf:11");
    }

    @Test
    void an_ordinary_pull_request_conflicts_until_its_author_keeps_both() throws Exception {
        start(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().triggers = List.of(StackTrigger.PullRequest);
            }
        });
        WorkingCopy dora = cloneAs("dora").commit(FILE, CALL + block("db"));
        append(FILE, "web");
        awaitCounted("web");
        click("web");
        awaitMerged("web");
        dora.push(BRANCH);
        number = hosted.open("dora", BRANCH, "Add db", "");
        stacks.workUntil("the refusal", () -> phases(1).containsValue(Phase.Refused));
        assertThat(status(1, "dns").findings).extracting(it -> it.rule).containsExactly("edit-conflict");

        dora.git("fetch", "-q", "origin", "main");
        dora.git("merge", "-q", "--no-commit", "-s", "ours", "FETCH_HEAD");
        dora.commit(FILE, CALL + block("web") + block("db")).push(BRANCH);
        awaitReviews(BRANCH, 2, List.of("dns"));
    }
}
