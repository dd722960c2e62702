package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Ordinary pull requests on a real Gitea, with the cases that do not depend on the forge. */
@ExtendWith(GiteaExtension.class)
class GiteaIntakeTest extends IntakeContract {
    GiteaIntakeTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @Test
    void edits_outside_the_stack_stay_in_the_pull_request_for_an_ordinary_merge() throws IOException {
        install();
        WorkingCopy dora = cloneAs("dora");
        String docsOnly = dora.commit("other/README", "hello\n").push(BRANCH);
        long number = hosted.open("dora", BRANCH, "More", "");
        takeInUntil("a status", () -> hosted.status(docsOnly).isPresent());
        assertThat(hosted.status(docsOnly)).contains(State.SUCCESS);
        assertThat(changes()).isEmpty();

        dora.commit(FILE, "locals { more = 1 }\n").push(BRANCH);
        assertThat(nextChange().getSpec().source.pullRequest.paths).containsExactly(FILE);
        publish();
        approveAs("carl");
        apply(new ApplyOutcome.Applied(0, 0));
        settleUntil(
                "a green status",
                () -> hosted.status(hosted.page(number).headCommit()).equals(Optional.of(State.SUCCESS)));

        assertThat(shop.page().state()).isEqualTo(PullRequestState.Open);
        assertThat(shop.comment()).contains("stays open for its other edits");
        assertThat(shop.world.git.atServer("show", "main:other/README")).isEqualTo("hi");
        assertThat(filesOf("main")).contains(FILE);
        assertThat(filesOf(BRANCH)).noneMatch(path -> path.startsWith(".holdpoint"));
    }

    @Test
    void the_attestor_approves_nothing_whose_author_or_pushers_the_operator_misnames() throws IOException {
        install();
        cloneAs("carl").commit(FILE, "locals { more = 1 }\n").push(BRANCH);
        long number = hosted.open("dora", BRANCH, "More", "");
        Forge forge = hosted.forge("attestor");
        takeInUntil(
                "the forge to name the pusher",
                () -> forge.pushers(forge.get(number).orElseThrow()).contains(hosted.id("carl")));
        InfrastructureChange change = nextChange();
        change.getSpec().source.pullRequest.pushers = List.of();
        shop.world.kube.client().resource(change).update();
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        shop.roles.vote("ada", 1, "approve");

        assertThat(attestorSays()).contains("has a pusher whom the change does not name");
    }

    private String attestorSays() {
        Instant end = Instant.now().plusSeconds(30);
        do {
            shop.roles.attest();
        } while (shop.status().message.contains("newer commit") && Instant.now().isBefore(end));
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        return shop.status().message;
    }

    @Test
    void commands_explain_withdraw_and_plan_again_but_never_approve() throws IOException {
        install();
        long number = open(HostedRepository.BOT);
        assertThat(nextChange().getSpec().intent.effects)
                .as("an agent declares its deletions")
                .isNull();
        publish();

        assertThat(reply("carl", number, "/holdpoint why"))
                .contains("Waiting for approval", "May approve: `ada`, `carl`, `dora`", "pusher: `ben`");
        assertThat(reply("carl", number, "/holdpoint apply")).contains("No comment approves or applies");
        long edited = hosted.comment("carl", number, "Looks good");
        hosted.editComment("ben", number, edited, "/holdpoint withdraw");
        assertThat(replyTo(number, edited)).contains("ignores edited comments");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);

        hosted.comment("mallory", number, "/holdpoint withdraw");
        assertThat(reply("carl", number, "/holdpoint withdraw")).contains("is withdrawn");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.Withdrawn);
        assertThat(shop.status().message).contains("carl asked for it");
        assertThat(shop.page().state()).isEqualTo(PullRequestState.Open);
        assertThat(changes()).hasSize(1);

        hosted.comment(HostedRepository.BOT, number, "/holdpoint plan -replace='a.b[\"x y\"]' -expect=delete:2");
        ChangeSpec again = nextChange().getSpec();
        assertThat(again.replace).containsExactly("a.b[\"x y\"]");
        assertThat(again.intent.effects)
                .filteredOn(it -> it.atMost < 3)
                .extracting(it -> it.effect + " " + it.atMost)
                .containsExactly("Replace 0", "Delete 2", "Forget 0");
    }

    @Test
    void after_an_agents_change_has_failed_a_comment_plans_its_edits_again() throws IOException {
        install();
        shop.published();
        long number = shop.number();
        InfrastructureChange failed = shop.roles.change();
        approveAs("carl");
        apply(new ApplyOutcome.NothingDone("the cloud was down"));
        assertThat(shop.status().phase).isEqualTo(Phase.Failed);
        assertThat(shop.comment()).contains("comment `/holdpoint plan`");
        assertThat(changes()).isEmpty();

        hosted.comment("carl", number, "/holdpoint plan");
        nextChange();
        publish();

        assertThat(shop.number()).isEqualTo(number);
        assertThat(shop.status().plan.barred).as("the agent's owner").containsExactly("ben");

        approveAs("carl");
        apply(new ApplyOutcome.Applied(0, 0));
        settleUntil("the merge", () -> shop.page().state() == PullRequestState.Merged);
        follow(failed);
        settle();
        shop.roles.control();

        assertThat(filesOf("main")).contains(FILE);
        assertThat(shop.world.git.atServer("branch", "--list", ForgeShop.BRANCH))
                .isEmpty();
    }

    @Test
    void a_draft_waits_and_closing_a_pull_request_withdraws_its_change() throws IOException {
        install();
        String commit = cloneAs("dora").commit(FILE, "locals { more = 1 }\n").push(BRANCH);
        long number = hosted.openDraft("dora", BRANCH, "More");
        takeInUntil("a status", () -> hosted.status(commit).isPresent());
        assertThat(hosted.status(commit)).contains(State.PENDING);
        assertThat(changes()).isEmpty();

        hosted.comment("dora", number, "/holdpoint plan");
        nextChange();
        publish();
        hosted.closePullRequest("dora", number);
        settleUntil("the withdrawal", () -> shop.status().phase == Phase.Withdrawn);

        assertThat(shop.status().message).contains("the pull request was closed");
    }

    @Test
    void a_pull_request_that_hides_another_changes_commit_does_not_turn_green() throws IOException {
        install();
        shop.published();
        WorkingCopy dora = cloneAs("dora").commit("other/README", "hello\n");
        dora.git("merge", "-q", "-s", "ours", "-m", "Merge", shop.status().branch.changeCommit);
        String head = dora.push(BRANCH);
        hosted.open("dora", BRANCH, "Docs", "");

        takeInUntil("a status", () -> hosted.status(head).isPresent());

        assertThat(hosted.status(head)).contains(State.FAILURE);
    }
}
