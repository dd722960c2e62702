package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.reconcile.BaseBranchShop;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pull requests on a stack that only observes, on every forge. */
abstract class ObservedContract extends OnTriggeredStack {
    ObservedContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @BeforeEach
    void observe() throws IOException {
        install(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
                stack.getSpec().observe = new ObserveSpec();
                stack.getSpec().observe.backend = "s3";
            }
        });
    }

    private void review() {
        shop.roles.planRound();
        sync();
    }

    private void assertGreen(long number) {
        assertThat(hosted.status(hosted.page(number).headCommit())).contains(State.SUCCESS);
    }

    private void awaitEnd(Phase phase) {
        settleUntil(
                "the end",
                () -> shop.status().phase == phase && shop.status().pullRequest.state != PullRequestState.Open);
        settle();
    }

    @Test
    void a_pull_request_is_never_blocked_and_nothing_approves_it() throws IOException {
        long number = open("dora");
        String head = hosted.page(number).headCommit();
        nextChange();
        shop.roles.control();
        sync();
        assertThat(shop.status().phase).isEqualTo(Phase.Planning);
        assertGreen(number);

        review();
        shop.approve("carl");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.Reviewed);
        assertThat(shop.comment())
                .contains("**Reviewed**", "advice only", "Plan:")
                .doesNotContain("How to approve");
        assertThat(shop.page().headCommit()).isEqualTo(head);
        assertThat(shop.page().reviewers()).isEmpty();
        assertGreen(number);
        assertThat(reply("ada", number, "/holdpoint approve")).contains("nothing can be approved");

        hosted.merge("dora", number);
        awaitEnd(Phase.Merged);
        assertThat(hosted.comments(number).getFirst()).contains("**Merged**");
        assertGreen(number);
        assertThat(shop.world
                        .kube
                        .client()
                        .v1()
                        .events()
                        .inAnyNamespace()
                        .list()
                        .getItems())
                .isNotEmpty()
                .noneMatch(event -> event.getType().equals("Warning"));
    }

    @Test
    void a_draft_a_refusal_and_a_closed_pull_request_are_green_too() throws IOException {
        cloneAs("dora").commit("shop/override.tf", "locals {}\n").push(BRANCH);
        long number = hosted.openDraft("dora", BRANCH, "Override");
        takeInUntil(
                "the status",
                () -> hosted.status(hosted.page(number).headCommit()).isPresent());
        assertGreen(number);

        hosted.setDraft(number, false);
        nextChange();
        settle();
        assertThat(shop.comment()).contains("**Would be refused**", "advice only");
        assertGreen(number);

        hosted.closePullRequest("dora", number);
        awaitEnd(Phase.Withdrawn);
        assertGreen(number);
    }

    @Test
    void a_fork_is_reviewed_in_place_once_an_approver_allows_it() throws IOException {
        cloneAs("mallory").commit(FILE, "locals { more = 1 }\n").pushToFork(hosted.fork("mallory"), BRANCH);
        long number = hosted.openFromFork("mallory", BRANCH, "More");
        takeInUntil("the notice", () -> !hosted.comments(number).isEmpty());
        // On GitLab, no job can be added to a fork's pipeline.
        assertThat(hosted.status(hosted.page(number).headCommit()).orElse(null))
                .isEqualTo(hosted.type() == ForgeType.GitLab ? null : State.SUCCESS);

        hosted.comment("ada", number, "/holdpoint plan " + hosted.page(number).headCommit());
        nextChange();
        review();

        assertThat(hosted.pullRequests()).containsExactly(number);
        assertThat(hosted.comments(number).getFirst()).contains("**Reviewed**");
    }

    @Test
    void an_agents_change_gets_a_pull_request_that_the_team_merges() throws IOException {
        shop.world.change(Phase.Pending);
        review();
        assertThat(shop.page().body()).contains("Merge and apply as usual").doesNotContain("Do not merge");
        assertThat(shop.comment()).contains("Advice: this plan would need");
        assertGreen(shop.number());

        hosted.merge("ada", shop.number());
        awaitEnd(Phase.Merged);

        assertThat(filesOf("main")).contains(FILE).noneMatch(path -> path.startsWith(".holdpoint"));
        assertThat(shop.world.git.atServer("for-each-ref", "refs/heads/holdpoint/"))
                .isEmpty();
    }

    @Test
    void a_pull_request_that_is_not_planned_is_green_only_until_the_cutover() throws IOException {
        BaseBranchShop signers = new BaseBranchShop(shop.world, shop.roles);
        signers.signStack(stack -> stack.triggers = null);
        long number = open("dora");
        String head = hosted.page(number).headCommit();
        takeInUntil("the status", () -> hosted.status(head).isPresent());
        assertGreen(number);

        signers.signStack(stack -> {
            stack.triggers = null;
            stack.observe = null;
        });

        takeInUntil("the pending status", () -> hosted.status(head).equals(Optional.of(State.PENDING)));
        assertThat(changes()).isEmpty();
    }

    @Test
    void after_the_cutover_an_open_pull_request_is_planned_again_and_blocked() throws IOException {
        long number = open("dora");
        nextChange();
        review();

        new BaseBranchShop(shop.world, shop.roles).signStack(stack -> stack.observe = null);
        nextChange();
        publish();

        assertThat(shop.comment()).contains("Waiting for approval").doesNotContain("advice");
        assertThat(hosted.status(hosted.page(number).headCommit())).contains(State.PENDING);
    }
}
