package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.GitShop;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An ordinary pull request becomes a change, on every forge. */
abstract class IntakeContract extends OnTriggeredStack {
    IntakeContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @Test
    void a_persons_pull_request_is_planned_approved_applied_and_merged() throws IOException {
        install();
        long number = open("dora");
        String commit = hosted.page(number).headCommit();

        InfrastructureChange change = nextChange();
        publish();

        assertThat(change.getSpec().requester).isEqualTo("forge:" + hosted.host() + ":" + hosted.id("dora"));
        assertThat(hosted.pullRequests()).containsExactly(number);
        assertThat(shop.comment()).contains("Waiting for approval", commit, "Plan:");
        assertThat(shop.status().plan.barred).containsExactly("dora");
        assertThat(hosted.status(shop.page().headCommit())).contains(State.PENDING);

        approveAs("carl");
        apply(new ApplyOutcome.Applied(0, 0));
        settleUntil("the merge", () -> shop.status().pullRequest.state != PullRequestState.Open);

        assertThat(shop.page().state()).isEqualTo(PullRequestState.Merged);
        assertThat(shop.status().pullRequest.state).isEqualTo(PullRequestState.Merged);
        assertThat(shop.comment()).contains("**Applied**", "`carl`");
        assertThat(filesOf("main")).contains(FILE).noneMatch(path -> path.startsWith(".holdpoint"));
        assertThat(shop.world.git.atServer("rev-list", "main")).contains(commit);
        assertThat(changes()).hasSize(1);
    }

    @Test
    void a_pull_request_waits_while_the_ledger_lacks_an_entry_that_only_another_stack_has_seen() throws IOException {
        install();
        GitShop git = shop.world.git;
        String backup = git.atServer("rev-parse", RefNames.LEDGER);
        shop.world.neighbour("warehouse");
        shop.world.hasSeen("warehouse", git.append(ShopWorld.withdrawn("lost")));
        String complete = git.atServer("rev-parse", RefNames.LEDGER);
        git.atServer("update-ref", RefNames.LEDGER, backup);

        long number = open("dora");
        for (int poll = 0; poll < 3; poll++) {
            shop.roles.controller().takeInPullRequests(Runnable::run);
        }
        assertThat(changes()).isEmpty();

        git.atServer("update-ref", RefNames.LEDGER, complete);
        // The clock of these roles stands still, so their backoff would never end.
        shop.restartRoles();
        assertThat(nextChange().getSpec().source.pullRequest.number).isEqualTo(number);
    }

    @Test
    void a_push_ends_the_round_and_bars_the_pusher_whatever_address_the_commit_has() throws IOException {
        install();
        open("dora");
        InfrastructureChange first = nextChange();
        publish();
        shop.approve("ada");

        WorkingCopy carl = cloneAs("carl").checkout(BRANCH).commit(FILE, "locals { more = 2 }\n");
        carl.git(
                "-c", "user.email=someone@elsewhere.example", "commit", "-q", "--amend", "--reset-author", "--no-edit");
        carl.push(BRANCH);
        takeInUntil(
                "the forge to name the pusher",
                () -> changes().stream()
                        .anyMatch(it -> it.getSpec().source.pullRequest.pushers.contains(hosted.id("carl"))));
        shop.roles.attest();
        assertThat(shop.status().phase)
                .as("the first change, with an approval and a newer commit")
                .isEqualTo(Phase.AwaitingApproval);

        follow(changes().stream()
                .max(Comparator.comparing(it -> it.getSpec().source.pullRequest.sequence))
                .orElseThrow());
        publish();
        shop.approve("carl");
        attestUntil("both reviews", () -> shop.votes().size() == 2);

        assertThat(shop.votes()).isEqualTo(Map.of("ada", "vote-elsewhere", "carl", "voter-in-chain"));
        assertThat(shop.status().plan.barred).containsExactlyInAnyOrder("carl", "dora");
        assertThat(filesOf(BRANCH))
                .noneMatch(path -> path.contains(first.getMetadata().getName()));
    }

    @Test
    void a_fork_is_planned_once_an_approver_allows_its_commit_and_gets_a_linked_pull_request() throws IOException {
        install();
        String commit =
                cloneAs("mallory").commit(FILE, "locals { more = 1 }\n").pushToFork(hosted.fork("mallory"), BRANCH);
        long number = hosted.openFromFork("mallory", BRANCH, "More memory");

        takeInUntil("the notice", () -> !hosted.comments(number).isEmpty());
        assertThat(hosted.comments(number).getFirst()).contains("from a fork", "/holdpoint plan " + commit);
        hosted.comment("mallory", number, "/holdpoint plan " + commit);
        assertThat(reply("carl", number, "/holdpoint plan " + commit.substring(0, 12)))
                .contains("all 40 digits");
        assertThat(reply("carl", number, "/holdpoint plan")).contains("only after an approver");
        assertThat(changes()).isEmpty();

        hosted.comment("carl", number, "/holdpoint plan " + commit);
        nextChange();
        publish();
        sync();

        assertThat(shop.number()).isNotEqualTo(number);
        assertThat(hosted.comments(number).getFirst()).contains(shop.page().url());

        approveAs("carl");
        apply(new ApplyOutcome.Applied(0, 0));
        settleUntil(
                "both merges",
                () -> shop.page().state() == PullRequestState.Merged
                        && hosted.page(number).state() == PullRequestState.Merged);
        assertThat(filesOf("main")).contains(FILE).noneMatch(path -> path.startsWith(".holdpoint"));
    }

    @Test
    void after_a_targeted_apply_the_pull_request_stays_open_until_a_full_plan_is_applied() throws IOException {
        install(settings -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().maintenance = true;
            }
        });
        long number = open("dora");
        nextChange();
        hosted.comment("dora", number, "/holdpoint plan -target='terraform_data.alarm'");
        assertThat(nextChange().getSpec().targets).containsExactly("terraform_data.alarm");
        publish();
        shop.roles.vote("ada", 1, "approve");
        approveAs("carl");
        apply(new ApplyOutcome.Applied(0, 0));

        assertThat(shop.page().state()).isEqualTo(PullRequestState.Open);
        assertThat(hosted.status(shop.page().headCommit())).contains(State.PENDING);
        assertThat(String.join("\n", hosted.comments(number)))
                .contains("The edits are not merged yet", "comment `/holdpoint plan`");
        assertThat(filesOf("main")).doesNotContain(FILE);

        hosted.comment("dora", number, "/holdpoint plan");
        assertThat(nextChange().getSpec().targets).isNull();
        publish();
        approveAs("carl");
        apply(new ApplyOutcome.Applied(0, 0));
        settleUntil("the merge", () -> shop.page().state() == PullRequestState.Merged);
        assertThat(filesOf("main")).contains(FILE);
    }

    @Test
    void help_lists_the_commands_and_a_cancelled_change_keeps_its_status_on_an_updated_branch() throws IOException {
        install();
        long number = open("dora");
        nextChange();
        shop.roles.control();

        assertThat(reply("carl", number, "/holdpoint help"))
                .contains("| `/holdpoint cancel` |")
                .doesNotContain("not understand");
        assertThat(reply("dora", number, "/holdpoint cancel")).contains("is withdrawn");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.Withdrawn);
        assertThat(hosted.status(shop.page().headCommit())).contains(State.FAILURE);

        cloneAs("ada").commit("other/README", "hello\n").push("main");
        hosted.updateBranch("dora", number);
        takeInUntil(
                "the status of the new head",
                () -> hosted.status(shop.page().headCommit()).equals(Optional.of(State.FAILURE)));
        assertThat(changes()).hasSize(1);
    }
}
