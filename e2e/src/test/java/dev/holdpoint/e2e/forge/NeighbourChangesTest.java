package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.run.RunKind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the apply of one ordinary pull request affects the others, with the real engine on the fake GitHub. */
@InPodLane
class NeighbourChangesTest extends OnSeveralStacks {
    NeighbourChangesTest() {
        super(GitHubRepository::withApps);
    }

    @ParameterizedTest(name = "with another change in between: {0}")
    @ValueSource(booleans = {false, true})
    void a_stack_that_waits_for_a_person_blocks_no_other_stack(boolean between) throws Exception {
        installEmptyStacks(ForgeShop::asTeam);
        hosted.protect(new HostedRepository.Protection(List.of(), 1, false, false, false));
        long closed = add("closed", "dns");
        long middle = between ? add("middle", "dns") : 0;
        long wide = add("wide", "app", "dns");
        long hotfix = add("hotfix", "app");

        stacks.playing = run -> run.kind() != RunKind.APPLY;
        approve(closed);
        stacks.workUntil("the apply Job", () -> !stacks.runs.waiting().isEmpty());
        if (between) {
            approve(middle);
            stacks.workUntil("a place in line", () -> hasPlace(middle, "dns"));
        }
        approve(wide);
        stacks.workUntil("a place in both lines", () -> hasPlace(wide, "app") && hasPlace(wide, "dns"));
        approve(hotfix);
        stacks.workUntil("the last place", () -> of(hotfix, "app").message.contains("goes first"));

        stacks.schedule(stacks.runs.waiting());
        hosted.closePullRequest("dora", closed);
        stacks.playing = run -> true;
        stacks.workUntil("the hotfix", () -> isMerged(hotfix));
        assertThat(of(closed, "dns").nextActor).isEqualTo("approvers");
        assertThat(stacks.applies).containsExactly("dns", "app");
        stacks.workUntil(
                "the cause on the other stack",
                () -> of(wide, "app").message.contains("dns (behind a change that waits for a person)"));

        approve(hotfix + 1);
        stacks.workUntil("the wide change", () -> isMerged(wide));
        assertThat(stacks.state("app")).contains("wide", "hotfix");
        assertThat(stacks.state("dns")).contains("wide", "closed");
    }

    @Test
    void another_count_of_unchanged_resources_causes_no_plan_commit_and_loses_no_click() throws Exception {
        installEmptyStacks(settings -> {});
        long first = add("first", "app");
        long second = add("second", "app");
        String head = git("rev-parse", "second");

        stacks.playing = run -> run.round() == 1;
        approve(first);
        stacks.workUntil("the second round", () -> isMerged(first) && of(second, "app").round == 2);
        approve(second);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        stacks.workUntil("the count", () -> Integer.valueOf(2).equals(of(second, "app").countedRound));
        stacks.work();

        assertThat(git("rev-parse", "second")).isEqualTo(head);
        stacks.workUntil("the approval", () -> of(second, "app").phase == Phase.Approved);
    }

    /** Without the shared module, a plan has only the resources of its own pull request. */
    private void installEmptyStacks(Consumer<HasMetadata> adjust) throws IOException {
        install(false, adjust.andThen(NeighbourChangesTest::keepApprovals));
        cloneAs("ada")
                .commit("app/main.tf", "# Empty.\n")
                .commit("dns/main.tf", "# Empty.\n")
                .push("main");
    }

    private static void keepApprovals(HasMetadata settings) {
        if (settings instanceof ChangePolicy policy) {
            policy.getSpec().edition = 2;
            policy.getSpec().keepApprovals = List.of(KeptTier.Low, KeptTier.Normal);
        }
    }

    /** Opens a pull request that adds a resource of this name to each stack, and waits for its plans. */
    private long add(String resource, String... to) throws Exception {
        WorkingCopy copy = cloneAs("dora");
        for (String stack : to) {
            copy.commit(stack + "/" + resource + ".tf", "resource \"terraform_data\" \"" + resource + "\" {}\n");
        }
        copy.push(resource);
        number = hosted.open("dora", resource, "Add " + resource, "");
        awaitReviews(resource, 1, List.of(to));
        return number;
    }

    private void approve(long pull) {
        hosted.advance(Duration.ofMinutes(1));
        hosted.review("carl", pull, HostedRepository.ReviewAction.APPROVE);
    }

    private ChangeStatus of(long pull, String stack) {
        return stacks.changes(pull, 1).get(stack).getStatus();
    }

    private boolean hasPlace(long pull, String stack) {
        return of(pull, stack).line != null && of(pull, stack).line.since != null;
    }

    private boolean isMerged(long pull) {
        return hosted.page(pull).state() == PullRequestState.Merged;
    }
}
