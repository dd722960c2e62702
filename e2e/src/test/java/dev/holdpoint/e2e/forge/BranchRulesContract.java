package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.e2e.forge.HostedRepository.Protection;
import dev.holdpoint.ports.Forge.CommitStatus.State;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.util.List;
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
        install();
        hosted.protect(new Protection(List.of(CI), 0, false, false, true));
        shop.published().approve("carl");
        assumeFalse(hosted instanceof GitLabRepository, "not applicable: on GitLab, only the head's pipeline counts");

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
