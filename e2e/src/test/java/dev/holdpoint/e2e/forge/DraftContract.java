package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Drafts on a forge: nobody is called before one is ready, and no approval from before then counts. */
abstract class DraftContract extends OnTriggeredStack {
    DraftContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @BeforeEach
    void allowDrafts() throws IOException {
        install(settings -> {
            ForgeShop.asTeam(settings);
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().drafts = new DraftsSpec();
            }
        });
    }

    @Test
    void an_agents_draft_is_revised_on_one_pull_request_and_approved_only_when_it_is_ready() {
        shop.world.change(Phase.Pending);
        shop.roles.setDraft(true);
        planDraft();
        reviseAsDraft();
        assertThat(hosted.comments(shop.number()).getLast())
                .contains("**Planned as a draft**", "holdpoint ready agents/less-memory", "```diff")
                .doesNotContain("How to approve", "Since round");
        approveTheDraft();

        shop.roles.markReady();

        assertOnlyANewApprovalAppliesIt();
    }

    @Test
    void a_draft_that_revises_a_reviewed_change_makes_its_pull_request_a_draft() {
        shop.published();
        assertThat(shop.page().draft()).isFalse();

        reviseAsDraft();
        shop.roles.markReady();
        awaitHead();

        assertThat(shop.page().draft()).isFalse();
        assertThat(hosted.comments(shop.number()).getLast())
                .contains("Since round 1 of `more-memory`", "planned changes are the same");
    }

    @Test
    void a_revision_does_not_remove_the_draft_mark_of_a_person() {
        shop.published();
        hosted.setDraft(shop.number(), true);

        reviseAsDraft();
        shop.roles.markReady();
        sync();

        assertThat(shop.page().draft()).isTrue();
    }

    @Test
    void a_persons_draft_is_planned_on_request_and_becomes_ready_with_its_pull_request() throws IOException {
        cloneAs("dora").commit(FILE, "locals { more = 1 }\n").push(BRANCH);
        long number = hosted.openDraft("dora", BRANCH, "More");
        hosted.comment("dora", number, "/holdpoint plan");
        assertThat(nextChange().getSpec().title).isEqualTo("More");
        planDraft();
        approveTheDraft();

        hosted.setDraft(number, false);
        takeInUntil(
                "the change to be ready", () -> !shop.roles.change().getSpec().stillDraft());
        shop.roles.publishStoredPlan();

        assertOnlyANewApprovalAppliesIt();
        assertThat(changes()).hasSize(1);
    }

    private void planDraft() {
        shop.roles.planRound();
        awaitHead();
        assertThat(shop.status().phase).isEqualTo(Phase.Drafted);
        assertThat(shop.page().draft()).isTrue();
    }

    private void reviseAsDraft() {
        InfrastructureChange first = shop.roles.change();
        InfrastructureChange second = shop.revise("locals { more = 2 }\n");
        follow(second);
        shop.roles.setDraft(true);
        shop.roles.control();
        shop.roles.follow(first);
        shop.roles.control();
        shop.roles.follow(second);
        planDraft();
        shop.roles.follow(first);
        shop.roles.syncPullRequest();
        shop.roles.follow(second);
        assertThat(hosted.pullRequests()).hasSize(1);
        assertThat(hosted.comments(shop.number()).getFirst())
                .contains("**Superseded**")
                .doesNotContain("holdpoint ready");
    }

    private void approveTheDraft() {
        assertThat(shop.page().reviewers()).isEmpty();
        shop.approve("carl");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.Drafted);
    }

    private void assertOnlyANewApprovalAppliesIt() {
        shop.roles.attest();
        awaitHead();
        attestUntil("the count", () -> shop.status().message.startsWith("waiting for approvals: 0 of 1"));
        sync();
        assertThat(shop.status().round).isOne();
        assertThat(shop.page().draft()).isFalse();
        assertThat(shop.page().reviewers()).contains(hosted.id("ada"));

        approveAs("carl");
        apply(new ApplyOutcome.Applied(0, 0));
        settleUntil("the merge", () -> shop.page().state() == PullRequestState.Merged);
    }
}
