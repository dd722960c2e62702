package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BranchRequirement;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.CommitsSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.e2e.forge.HostedRepository.Protection;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.reconcile.branch.InputHistory;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How an applied change reaches the base branch on every forge. An operator that may push there must not use that right. */
abstract class AppliedMergeContract extends OnTriggeredStack {
    private static final ApplyOutcome APPLIED = new ApplyOutcome.Applied(0, 0);

    AppliedMergeContract(HostedRepository.Factory factory) {
        super(factory);
    }

    /** Signs the settings of {@code init}. */
    private void installWith(int reviews, List<String> checks, BranchRequirement... declared) throws IOException {
        install(settings -> {
            ForgeShop.asTeam(settings);
            if (settings instanceof ChangeRepository repository) {
                repository.getSpec().forge.mergeOtherEdits = true;
                repository.getSpec().forge.requires =
                        declared.length == 0 || hosted.type() != ForgeType.Gitea ? null : List.of(declared);
            }
        });
        hosted.protect(new Protection(checks, reviews, false, false, true));
    }

    private String git(String... arguments) {
        return shop.world.git.atServer(arguments);
    }

    private String moveMain(String file) throws IOException {
        String head = cloneAs("operator").commit(file, "hello\n").push("main");
        hosted.awaitOutdated(shop.number());
        return head;
    }

    private void openMixed(String other) throws IOException {
        cloneAs("dora")
                .commit(FILE, "locals { more = 1 }\n")
                .commit(other, "hello\n")
                .push(BRANCH);
        hosted.open("dora", BRANCH, "More", "");
        nextChange();
        publish();
        approveAs("carl");
    }

    private void assertMergedByForgeOnto(String base) {
        settleUntil("the merge", () -> shop.status().pullRequest.state == PullRequestState.Merged);
        assertThat(git("log", "--first-parent", "--format=%s", base + "..main")).matches(".*More.* \\([#!]1\\)");
    }

    /** The roles' clock stands still, so the end of the apply is moved back. */
    private void haveWaited() {
        InfrastructureChange change = shop.roles.change();
        change.getStatus()
                .conditions
                .forEach(it -> it.setLastTransitionTime(
                        Shop.NOW.minus(Duration.ofMinutes(5)).toString()));
        shop.world.kube.client().resource(change).updateStatus();
    }

    @Test
    void an_outdated_branch_is_updated_before_the_apply_and_again_after_it() throws IOException {
        installWith(1, List.of(), BranchRequirement.UpToDate);
        hosted.requireUpToDate();
        open("dora");
        nextChange();
        publish();
        String first = moveMain("other/one");
        shop.approve("carl");
        attestUntil("the wait for the update", () -> MergeRules.awaitsUpdate(shop.roles.change()));
        awaitHead();
        assertThat(git("rev-parse", BRANCH + "^2")).isEqualTo(first);
        attestUntil("the approval, which was kept", () -> shop.status().phase == Phase.Approved);

        runApplyPod(APPLIED);
        String second = moveMain("other/two");

        assertMergedByForgeOnto(second);
        assertThat(git("rev-parse", BRANCH + "^2")).isEqualTo(second);
        assertThat(changes()).hasSize(1);
    }

    @Test
    void the_branch_of_an_agents_change_is_updated_even_if_the_rule_is_not_declared() throws IOException {
        installWith(0, List.of());
        hosted.requireUpToDate();
        shop.published();
        approveAs("carl");
        runApplyPod(APPLIED);
        String base = moveMain("other/one");
        haveWaited();

        assertMergedByForgeOnto(base);
        assertThat(git("rev-parse", "main^2^2")).isEqualTo(base);
    }

    @Test
    void a_refused_merge_waits_for_people_and_is_never_pushed() throws IOException {
        installWith(0, List.of("ci/test"));
        String base = git("rev-parse", "main");
        String head = shop.published().page().headCommit();
        hosted.check(head, "ci/test", State.SUCCESS);
        approveAs("carl");
        runApplyPod(APPLIED);
        hosted.check(head, "ci/test", State.FAILURE);
        haveWaited();
        for (int attempt = 0; attempt < 8; attempt++) {
            shop.roles.control();
        }
        sync();

        assertThat(git("rev-parse", "main")).isEqualTo(base);
        assertThat(shop.comment()).contains("ci/test", "Correct that");
        assertThat(shop.status().nextActor).isEqualTo("platform");

        hosted.check(head, "ci/test", State.SUCCESS);
        assertMergedByForgeOnto(base);
    }

    @Test
    void an_extra_pull_request_brings_only_the_applied_edits_whatever_people_do_to_it() throws IOException {
        install(settings -> {
            ForgeShop.asTeam(settings);
            if (settings instanceof ChangeRepository repository) {
                repository.getSpec().commits = new CommitsSpec();
                repository.getSpec().commits.messagePrefix = "INFRA-1";
            }
        });
        hosted.protect(new Protection(List.of(), 1, false, false, false));
        long number = open("dora");
        String branch = RefNames.extraBranch(ChangeIds.of(nextChange()));
        publish();
        approveAs("carl");
        runApplyPod(APPLIED);
        cloneAs("dora").checkout(BRANCH).commit(FILE, "locals { more = 2 }\n").push(BRANCH);
        haveWaited();
        awaitReviewRequest(number + 1);

        String edited = cloneAs("dora")
                .checkout(branch)
                .commit(FILE, "locals { more = 3 }\n")
                .push(branch);
        settleUntil("the removal of the edit", () -> !git("rev-parse", branch).equals(edited));
        assertThat(hosted.status(edited)).isEmpty();

        String base = git("rev-parse", "main");
        hosted.closePullRequest("dora", number + 1);
        awaitReviewRequest(number + 2);
        hosted.review("carl", number + 2, HostedRepository.ReviewAction.APPROVE);
        settleUntil("the merge", () -> hosted.page(number + 2).state() == PullRequestState.Merged);

        assertThat(git("show", "main:" + FILE)).isEqualTo("locals { more = 1 }");
        assertThat(git("log", "-1", "--format=%s", "main")).startsWith("INFRA-1 Applied edits: More memory");
        shop.roles.attest();
        ChangeContext context = shop.world.context(shop.roles.change());
        assertThat(new InputHistory(
                                context.repository(), context.settings().stack().getSpec(), context.baseHead())
                        .since(
                                new AppliedCommit(
                                        base, Optional.empty(), context.refs().at(RefNames.APPLIED)),
                                context.history())
                        .commits())
                .as("another stack that uses the file finds the change, and so all its authors")
                .extracting(UnappliedCommits.Commit::id)
                .containsExactly(shop.status().branch.changeCommit);
        assertThat(shop.page().state()).isEqualTo(PullRequestState.Open);
    }

    private void awaitReviewRequest(long extra) {
        settleUntil(
                "the extra pull request",
                () -> hosted.pullRequests().contains(extra)
                        && hosted.page(extra).reviewers().contains(hosted.id("carl")));
    }

    @Test
    void a_reviewed_pull_request_is_merged_once_with_its_other_edits() throws IOException {
        installWith(1, List.of());
        String base = git("rev-parse", "main");
        openMixed("README.md");
        runApplyPod(APPLIED);

        assertMergedByForgeOnto(base);
        assertThat(git("diff", "--name-only", base, "main").lines()).containsExactly("README.md", FILE);
    }

    @ParameterizedTest
    @CsvSource({"0, README.md, no review that the base branch requires", "1, CODEOWNERS, they include CODEOWNERS"})
    void otherwise_a_person_is_asked_to_merge_it(int reviews, String other, String why) throws IOException {
        installWith(reviews, List.of());
        openMixed(other);
        apply(APPLIED);

        assertThat(filesOf("main")).doesNotContain(FILE);
        assertThat(shop.comment()).contains(why, "Merge it now");

        hosted.merge("ben", shop.number());
        settle();
        assertThat(shop.roles.state().unmerged()).isEmpty();
    }

    @Test
    void a_change_without_edits_waits_for_no_missing_check_and_its_pull_request_is_closed() throws IOException {
        installWith(0, List.of("atlantis/plan"));
        if (hosted instanceof GitLabRepository repository) {
            repository.gitlab.pipelines.configure(List.of());
            String main = git("rev-parse", "main");
            repository.gitlab.pipelines.start(main, main, "earlier", "push");
        }
        String base = git("rev-parse", "main");
        shop.world.change(new ChangeSource(), Phase.Pending);
        publish();
        approveAs("carl");
        apply(APPLIED);

        assertThat(shop.page().state()).isEqualTo(PullRequestState.Closed);
        assertThat(shop.comment()).contains("edits no file");
        assertThat(git("rev-parse", "main")).isEqualTo(base);
        assertThat(shop.roles.state().unmerged()).isEmpty();
        ChangeContext context = shop.world.context(shop.roles.change());
        assertThat(AppliedCommit.of(context, Shop.STACK).flatMap(it -> it.reviewedIn(context.repository(), base)))
                .as("the stack's next baseline")
                .contains(shop.status().branch.changeCommit);
    }
}
