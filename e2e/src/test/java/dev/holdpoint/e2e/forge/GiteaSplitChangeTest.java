package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.Withdrawal;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.testing.Shop;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An agent's InfrastructureChange that edits a shared module, on a real Gitea. No stack plans ordinary pull requests. */
@ExtendWith(GiteaExtension.class)
class GiteaSplitChangeTest extends OnSeveralStacks {
    private static final String PUSHED = "agents/tags";

    GiteaSplitChangeTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    private static ChangeSource pushed() {
        ChangeSource source = new ChangeSource();
        source.git = new GitSource();
        source.git.ref = "refs/heads/" + PUSHED;
        return source;
    }

    @Test
    void a_module_of_three_stacks_of_which_one_reads_another_goes_from_the_change_to_one_merge() throws Exception {
        installAdopted(true);
        // No stack has a state yet, so app is planned in a follow-up.
        request("create", inline(module("platform", "10.0.0.0/24")));
        awaitReviews(branch(), 1, List.of("dns", "network"));
        stacks.workUntil(
                "the agent's status",
                () -> parent().message.contains("app (Refused), dns (AwaitingApproval)")
                        && parent().nextActor.equals("approvers"));
        assertThat(parent().findings).isNull();
        approve("carl");
        awaitReviews(branch(), 2, List.of("app"));
        approve("carl");
        awaitEnd(Phase.Superseded);
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Merged);
        assertThat(stacks.state("app")).contains("10.0.0.0/24", "platform");
        stacks.applies.clear();

        String base = git("rev-parse", "main");
        request("owner", inline(module("payments", "10.0.0.0/24")));
        awaitReviews(branch(), 1, STACKS);
        assertThat(hosted.comments(number))
                .singleElement()
                .asString()
                .contains("3 stacks", "## Stacks `app`, `dns`, `network`", "`claude (agent)`")
                .doesNotContain(Shop.AGENT);
        approve("ben");
        stacks.workUntil(
                "the review of the agent's owner",
                () -> STACKS.stream()
                        .map(stack -> status(1, stack).votes)
                        .allMatch(votes -> votes != null && !votes.isEmpty()));
        assertThat(STACKS)
                .allSatisfy(stack ->
                        assertThat(status(1, stack).votes.getFirst().decision).isNull());
        approve("carl");
        awaitEnd(Phase.Superseded);

        assertThat(stacks.applies)
                .containsExactlyInAnyOrder("app", "dns", "network")
                .containsSubsequence("network", "app");
        assertThat(STACKS).allSatisfy(stack -> {
            assertThat(stacks.state(stack)).contains("payments");
            assertThat(status(1, stack).approval.approvers).containsExactly("carl");
        });
        assertThat(mergesSince(base)).isEqualTo(1);
        assertThat(git("diff", "--name-only", base, "main")).isEqualTo(MODULE);
        assertThat(hosted.pullRequests()).hasSize(2);
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Merged);
        assertThat(hosted.comments(number))
                .satisfiesExactly(
                        plan -> assertThat(plan).contains("**Applied** · 3 stacks"),
                        reply -> assertThat(reply).contains("`ben` does not count"));
        assertThat(parent().message).startsWith("applied and merged by one change per stack: app, dns, network");
        assertThat(parent().conditions)
                .anyMatch(it -> it.getType().equals("Ready") && it.getStatus().equals("True"));
        assertThat(verifyLedger()).contains("witnessed");
    }

    @Test
    void a_push_replaces_the_plans_its_author_cannot_approve_and_a_withdrawal_ends_them() throws Exception {
        installAdopted(false);
        WorkingCopy dora = cloneAs("dora");
        dora.commit(MODULE, module("platform", "10.0.0.0/24")).push(PUSHED);
        request("tags", pushed());
        awaitReviews(branch(), 1, STACKS);

        dora.commit("new-root/other.tf", "").push(PUSHED);
        stacks.workUntil(
                "the refusal",
                () -> parent().phase == Phase.Refused
                        && Set.copyOf(phases(1).values()).equals(Set.of(Phase.Withdrawn)));
        stacks.work();
        assertThat(hosted.comments(number))
                .singleElement()
                .asString()
                .contains("Refused", "edit-outside-stack", "holdpoint stack add");

        dora.git("reset", "-q", "--hard", "HEAD~");
        dora.commit(MODULE, module("payments", "10.0.0.0/24")).forcePush(PUSHED);
        awaitReviews(branch(), 2, STACKS);
        approve("dora");
        stacks.workUntil(
                "the author's review",
                () -> status(2, "app").votes != null && !status(2, "app").votes.isEmpty());
        assertThat(status(2, "app").votes.getFirst().decision).isNull();
        assertThat(status(2, "app").plan.barred).contains("ben", "dora");
        assertThatTheAttestorChecksWhatMembersSayOfTheirParent();

        InfrastructureChange change = shop.world.changes().find("agents", name).orElseThrow();
        change.getSpec().withdrawal = new Withdrawal();
        change.getSpec().withdrawal.reason = "not needed";
        shop.world.kube.client().resource(change).update();
        awaitEnd(Phase.Withdrawn);
        stacks.workUntil(
                "the members' end", () -> Set.copyOf(phases(2).values()).equals(Set.of(Phase.Withdrawn)));
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Closed);
        assertThat(stacks.applies).isEmpty();
        assertThat(problem(source -> {})).get().asString().contains("has ended");
    }

    private void assertThatTheAttestorChecksWhatMembersSayOfTheirParent() {
        assertThat(problem(source -> {})).isEmpty();
        assertThat(problem(source -> source.parent.authors = List.of())).isPresent();
        assertThat(problem(source -> source.parent.requester = "ada")).isPresent();
        assertThat(problem(source -> source.parent.uid = "another")).isPresent();
        assertThat(problem(source -> source.number = number + 1)).isPresent();
        assertThat(problem(source -> source.commit = git("rev-parse", "main"))).isPresent();
    }

    private Optional<String> problem(Consumer<PullRequestSource> edit) {
        InfrastructureChange member = stacks.changes(number, 2).get("app");
        edit.accept(member.getSpec().source.pullRequest);
        return ParentChanges.problem(shop.world.context(member), shop.world.changes());
    }

    @Test
    void a_missing_member_is_created_and_a_comment_withdraws_the_change() throws Exception {
        installAdopted(false);
        stacks.playing = run -> false;
        request("tags", inline(module("platform", "10.0.0.0/24")));
        stacks.workUntil("the members", () -> stacks.changes(number, 1).size() == 3);
        // As after a crash between two creations.
        shop.world
                .kube
                .client()
                .resource(stacks.changes(number, 1).get("network"))
                .delete();
        stacks.workUntil(
                "the missing member", () -> stacks.changes(number, 1).size() == 3 && status(1, "network") != null);
        assertThat(stacks.changes(number, 2)).isEmpty();

        hosted.comment("carl", number, "/holdpoint withdraw");
        awaitEnd(Phase.Withdrawn);
        assertThat(parent().message).contains("carl asked for it");
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Closed);
    }

    @Test
    void a_stack_without_capabilities_is_planned_alone_as_before() throws Exception {
        install(false, settings -> {});
        request("tags", inline(module("platform", "10.0.0.0/24")));
        stacks.workUntil(
                "the review",
                () -> hosted.comments(number).stream().anyMatch(it -> it.contains("Waiting for approval")));
        assertThat(stacks.changes()).hasSize(1);
        assertThat(hosted.comments(number)).singleElement().asString().contains("Stacks app, network also use");
    }
}
