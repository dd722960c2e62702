package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.follow.ChangeReport;
import dev.holdpoint.cli.follow.ChangeStanding;
import dev.holdpoint.e2e.forge.HostedRepository.Protection;
import dev.holdpoint.e2e.runner.TeamBackend;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.reconcile.Phases;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An edit of a module that observing stacks share, on the fake GitHub and with the real engine. */
@InPodLane
class GitHubObservedStacksTest extends OnSeveralStacks {
    private final TeamBackend backend = new TeamBackend();

    GitHubObservedStacksTest() throws IOException {
        super(GitHubRepository::withApps);
    }

    @AfterEach
    void closeBackend() {
        backend.close();
    }

    private void observe(List<String> names) throws IOException {
        observe(names, settings -> {});
    }

    private void observe(List<String> names, Consumer<HasMetadata> adjust) throws IOException {
        install(false, adjust);
        for (String name : names) {
            InfrastructureStack stack =
                    shop.world.ports().settings().stack(name).orElseThrow();
            stack.getSpec().version++;
            stack.getSpec().signatures = null;
            stack.getSpec().capabilities = new CapabilitiesSpec();
            stack.getSpec().observe = backend.http("/" + name);
            shop.world.git.append(shop.world.shop.settings(stack, "ada", "ben"));
            shop.world.kube.client().resource(stack).update();
        }
    }

    private void awaitComment(String text) throws Exception {
        stacks.workUntil(text, () -> hosted.comments(number).stream().anyMatch(comment -> comment.contains(text)));
    }

    private Optional<State> status() {
        return hosted.status(hosted.page(number).headCommit());
    }

    @Test
    void an_agents_edit_gets_one_advisory_comment_for_all_stacks() throws Exception {
        observe(STACKS);
        request("tags", inline(module("finance", "10.0.0.0/24")));

        awaitComment("**Reviewed** · 3 stacks");
        stacks.workUntil(
                "the status",
                () -> ChangeReport.of(shop.world.changes().find("agents", name).orElseThrow())
                                        .state()
                                == ChangeStanding.reviewed
                        && status().isPresent());
        assertThat(hosted.comments(number))
                .singleElement()
                .asString()
                .contains("Advice: this plan would need")
                .doesNotContain("holdpoint approve");
        assertThat(status()).contains(State.SUCCESS);

        hosted.merge("ada", number);
        awaitEnd(Phase.Merged);
        stacks.workUntil(
                "the members",
                () -> phases(1).values().stream()
                        .allMatch(phase -> Phases.stage(phase).isEnd()));
        assertThat(phases(1).values()).containsOnly(Phase.Merged);
        assertThat(stacks.applies).isEmpty();
    }

    @Test
    void advice_never_lets_the_edit_of_a_stack_that_holdpoint_applies_be_merged() throws Exception {
        observe(List.of("dns", "network"));

        request("tags", inline(module("finance", "10.0.0.0/24")));
        awaitComment("**Reviewed** · 2 stacks");
        stacks.workUntil("the status", () -> status().isPresent());
        assertThat(status()).contains(State.PENDING);

        open(BRANCH, module("sales", "10.0.0.0/24"));
        awaitReviews(BRANCH, 1, List.of("app"));
        assertThat(phases(1)).containsOnlyKeys("app");
        assertThat(status()).contains(State.PENDING);
    }

    @Test
    void edits_of_an_observing_stack_do_not_keep_an_applied_pull_request_from_being_merged() throws Exception {
        observe(List.of("dns", "network"), ForgeShop::asTeam);
        hosted.protect(new Protection(List.of(), 0, false, false, false));
        cloneAs("dora")
                .commit("app/more.tf", "resource \"terraform_data\" \"more\" {}\n")
                .commit("dns/more.tf", "resource \"terraform_data\" \"more\" {}\n")
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "More", "");
        awaitReviews(BRANCH, 1, List.of("app"));

        approve("carl");

        awaitComment("Merge it now");
        assertThat(status()).contains(State.SUCCESS);
        assertThat(stacks.applies).hasSize(1);
    }
}
