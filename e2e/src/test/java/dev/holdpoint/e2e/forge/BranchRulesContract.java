package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.BranchRequirement;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.CommitsSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.e2e.forge.HostedRepository.Protection;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An approved change waits for the base branch's rules, and the forge merges it, on every forge. */
abstract class BranchRulesContract extends OnTriggeredStack {
    private static final String CI = "ci/test";
    private static final ApplyOutcome APPLIED = new ApplyOutcome.Applied(0, 0);

    BranchRulesContract(HostedRepository.Factory factory) {
        super(factory);
    }

    private String git(String... arguments) {
        return shop.world.git.atServer(arguments);
    }

    private void ci(State state) {
        hosted.check(shop.page().headCommit(), CI, state);
    }

    private void assertHeld(String cause) {
        attestUntil(cause, () -> shop.status().message.contains(cause));
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.world.context(shop.roles.change()).history().lastOrder(Shop.STACK))
                .as("an order would block other changes")
                .isZero();
    }

    private void awaitApproval() {
        attestUntil("the approval", () -> shop.status().phase == Phase.Approved);
    }

    @Test
    void a_change_waits_for_each_rule_and_is_squashed_without_a_bypass() throws IOException {
        install(ForgeShop::asTeam);
        hosted.protect(new Protection(List.of(CI), 2, true, true, false));
        String base = git("rev-parse", "main");
        long number = open("dora");
        nextChange();
        publish();
        shop.approve("carl");

        ci(State.FAILURE);
        assertHeld(CI);
        sync();
        assertThat(shop.comment()).contains(CI);
        assertThat(shop.status().nextActor).isEqualTo("requester");
        ci(State.SUCCESS);
        attestUntil("the green check", () -> !shop.status().message.contains(CI));
        assertHeld("approv");
        hosted.setDraft(number, true);
        shop.approve("ada");
        assertHeld("draft");
        hosted.setDraft(number, false);
        awaitApproval();
        assertThat(hosted.status(shop.page().headCommit())).contains(State.PENDING);
        apply(APPLIED);
        settleUntil("the merge", () -> shop.status().pullRequest.state == PullRequestState.Merged);

        assertThat(git("log", "--format=%P|%s", base + "..main"))
                .startsWith(base + "|More memory (")
                .hasLineCount(1);
        assertThat(git("diff", "--name-only", base, "main")).isEqualTo(FILE);
        assertThat(git("log", "-1", "--format=%B", "main")).contains("Holdpoint-Approved-By: ada, carl");
        ChangeContext context = shop.world.context(shop.roles.change());
        assertThat(AppliedCommit.of(context, Shop.STACK)
                        .flatMap(it -> it.reviewedIn(context.repository(), context.baseHead())))
                .as("the stack's next baseline")
                .contains(shop.status().branch.changeCommit);
    }

    /** The forge merges, {@code branchRules} has its default, and the rule is declared unless the forge shows it. */
    private void installWith(BranchRequirement rule, boolean shown) throws IOException {
        install(settings -> {
            if (settings instanceof ChangeRepository repository) {
                RepositorySpec spec = repository.getSpec();
                spec.forge.merge = MergeMode.PullRequest;
                spec.forge.requires = shown ? null : List.of(rule);
                spec.commits = new CommitsSpec();
                spec.commits.operatorEmail = "operator@shop.example";
            }
        });
    }

    @Test
    void required_signatures_hold_the_apply_until_the_forge_knows_the_operators_key() throws IOException {
        installWith(BranchRequirement.SignedCommits, hosted.type() == ForgeType.GitHub);
        hosted.protect(new Protection(List.of(), 0, false, false, false));
        hosted.requireSignedCommits();
        shop.published().approve("carl");
        assertHeld("does not verify Holdpoint's commit");
        assertThat(shop.status().nextActor).isEqualTo("platform");
        sync();
        assertThat(shop.comment()).contains("operatorKey", "signed-commits");

        hosted.addSigningKey("operator", shop.world.repository().getSpec().operatorKey);
        awaitApproval();
        apply(APPLIED);
        settleUntil("the merge", () -> shop.status().pullRequest.state == PullRequestState.Merged);
        assertThat(shop.page().mergeCommit().orElse(shop.page().headCommit())).isEqualTo(git("rev-parse", "main"));
    }

    @Test
    void an_outdated_branch_waits_for_the_operator_and_then_for_the_approvers() throws IOException {
        installWith(BranchRequirement.UpToDate, hosted.type() != ForgeType.Gitea);
        hosted.protect(new Protection(List.of(), 0, false, false, true));
        hosted.requireUpToDate();
        shop.published().approve("carl");
        cloneAs("operator").commit("other/README", "hello\n").push("main");
        attestUntil("the request for an update", () -> MergeRules.awaitsUpdate(shop.roles.change()));
        assertThat(shop.status().nextActor).isEqualTo("holdpoint");

        haveWaited(Duration.ofMinutes(2));
        assertHeld("git merge origin/main");
        assertThat(shop.status().message.contains("Update branch")).isEqualTo(hosted.type() != ForgeType.GitLab);
        assertThat(shop.status().nextActor).isEqualTo("approvers");
        hosted.updateBranch("ada", shop.number());
        awaitApproval();
        assertThat(MergeRules.awaitsUpdate(shop.roles.change())).isFalse();
    }

    /** The roles' clock stands still, so the start of the wait is moved back. */
    private void haveWaited(Duration time) {
        InfrastructureChange change = shop.roles.change();
        change.getStatus().branchWait.since = Shop.NOW.minus(time).toString();
        shop.world.kube.client().resource(change).updateStatus();
    }

    /** Requires a check that no longer runs. */
    private void retirePipeline() {
        hosted.protect(new Protection(List.of("atlantis/plan"), 0, false, false, false));
        if (hosted instanceof GitLabRepository repository) {
            repository.gitlab.pipelines.configure(List.of());
            String main = git("rev-parse", "main");
            repository.gitlab.pipelines.start(main, main, "earlier", "push");
        }
    }

    @Test
    void a_check_that_never_starts_goes_to_the_platform_team() throws IOException {
        install(ForgeShop::asTeam);
        retirePipeline();
        shop.published().approve("carl");
        attestUntil("the wait for the check", () -> shop.status().branchWait != null);
        assertThat(shop.status().nextActor).isEqualTo("holdpoint");

        haveWaited(Duration.ofMinutes(10));
        assertHeld("stop requiring it");
        assertThat(shop.status().nextActor).isEqualTo("platform");
    }

    @Test
    void without_the_setting_only_a_red_or_pending_required_check_holds_a_change() throws IOException {
        install();
        hosted.protect(new Protection(List.of(CI), 2, false, false, true));
        shop.published().approve("carl");

        ci(State.PENDING);
        assertHeld(CI);
        ci(State.SUCCESS);

        awaitApproval();
    }

    @Test
    void a_check_that_skips_the_plan_commit_keeps_its_red_result() throws IOException {
        if (hosted instanceof GitLabRepository repository) {
            repository.gitlab.pipelines.onChanges = Set.of(CI);
        }
        install();
        hosted.protect(new Protection(List.of(CI), 0, false, false, true));
        shop.published().approve("carl");

        hosted.check(git("rev-parse", shop.page().headCommit() + "~1"), CI, State.FAILURE);
        assertHeld(CI);
        ci(State.SUCCESS);

        awaitApproval();
    }

    @Test
    void a_check_that_turns_red_after_the_order_keeps_the_apply_pod_waiting() throws IOException {
        install(ForgeShop::asTeam);
        hosted.protect(new Protection(List.of(CI), 0, false, true, false));
        shop.published().approve("carl");
        ci(State.SUCCESS);
        awaitApproval();

        ci(State.FAILURE);
        shop.roles.name(ShopAtWork.POD);

        assertThat(shop.status().message).contains("branch rules", CI);
        assertThat(shop.world.context(shop.roles.change()).history().intent(Shop.STACK, 1))
                .isEmpty();
        ci(State.SUCCESS);
        apply(APPLIED);
        settleUntil("the merge", () -> shop.status().pullRequest.state == PullRequestState.Merged);
        assertThat(git("log", "-1", "--format=%B", "main")).contains("Co-authored-by: ", "(agent)");
    }

    @Test
    void a_writer_who_is_not_on_the_roster_holds_a_change_by_requesting_changes() throws IOException {
        install(settings -> {
            ForgeShop.asTeam(settings);
            if (settings instanceof ApproverRoster roster) {
                roster.getSpec().people.removeIf(person -> person.name.equals("dora"));
            }
        });
        shop.published().requestChanges("dora");
        shop.approve("carl");

        assertHeld("requested changes");
        shop.approve("dora");

        awaitApproval();
    }

    @Test
    void a_push_during_the_apply_is_not_merged() throws IOException {
        install(ForgeShop::asTeam);
        open("dora");
        nextChange();
        publish();
        approveAs("carl");
        runApplyPod(APPLIED);

        cloneAs("dora").checkout(BRANCH).commit(FILE, "locals { more = 666 }\n").push(BRANCH);
        settle();

        assertThat(git("show", "main:" + FILE)).isEqualTo("locals { more = 1 }");
        assertThat(shop.page().state()).isEqualTo(PullRequestState.Open);
    }

    @Test
    void a_push_between_approval_and_apply_applies_nothing() throws IOException {
        install(ForgeShop::asTeam);
        open("dora");
        nextChange();
        publish();
        approveAs("carl");

        cloneAs("dora").checkout(BRANCH).commit(FILE, "locals { more = 666 }\n").push(BRANCH);
        takeInUntil("the new change", () -> changes().size() == 2);
        shop.roles.name(ShopAtWork.POD);

        assertThat(shop.world.context(shop.roles.change()).history().intent(Shop.STACK, 1))
                .isEmpty();
        assertThat(filesOf("main")).doesNotContain(FILE);
    }

    @Test
    void without_a_bypass_a_person_merges_a_pull_request_that_has_other_edits() throws IOException {
        install(ForgeShop::asTeam);
        hosted.protect(new Protection(List.of(), 0, false, false, false));
        cloneAs("dora")
                .commit(FILE, "locals { more = 1 }\n")
                .commit("other/README", "hello\n")
                .push(BRANCH);
        long number = hosted.open("dora", BRANCH, "More", "");
        nextChange();
        publish();
        approveAs("carl");

        apply(APPLIED);

        assertThat(filesOf("main")).doesNotContain(FILE);
        assertThat(shop.comment()).contains("Merge it now");
        assertThat(hosted.status(shop.page().headCommit())).contains(State.SUCCESS);
        hosted.merge("ben", number);
        settle();
        settle();
        assertThat(shop.status().message).startsWith("applied and merged");
        assertThat(shop.roles.state().unmerged()).isEmpty();
    }
}
