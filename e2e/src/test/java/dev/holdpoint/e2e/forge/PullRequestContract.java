package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.forge.HostedRepository.Creation;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Event;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a change looks like on a forge, from its opening to its end. */
abstract class PullRequestContract extends OnForge {
    PullRequestContract(HostedRepository.Factory factory) {
        super(factory);
    }

    /** Further checks of the merged pull request that only one forge allows. */
    void checkMergedPage() {}

    /** Creates issue 1 on a forge that links references to it. */
    void createFirstIssue() {}

    /** Checks on a forge that renders Markdown that the agent's text made no link, image, mention or reference. */
    void checkRenderedText() {}

    private void settle() {
        for (int i = 0; i < 2; i++) {
            shop.roles.control();
            shop.roles.syncPullRequest();
            shop.roles.attest();
        }
        shop.roles.control();
    }

    void apply() {
        runApplyPod();
        settle();
    }

    /** Carl approves, and the pod applies and ends. */
    void runApplyPod() {
        shop.approve("carl");
        shop.roles.attest();
        shop.roles.name(ShopAtWork.POD);
        ApplyGate gate = shop.roles.gate(
                shop.roles.with(shop.world.ports().plans(), shop.world.ports().stateStore()),
                shop.roles.assignment(),
                () -> {});
        assertThat(gate.open(ShopAtWork.RENDERED)).isInstanceOf(ApplyGate.Opening.Go.class);
        shop.roles.syncPullRequest();
        assertThat(hosted.status(shop.page().headCommit())).contains(State.PENDING);
        gate.finish(new ApplyOutcome.Applied(0, 0));
        shop.world.runs.pods.clear();
        shop.world.runs.sights.clear();
    }

    private void create(Consumer<ChangeSpec> edit) {
        InfrastructureChange change = shop.world.change(Phase.Pending);
        edit.accept(change.getSpec());
        shop.world.kube.client().resource(change).update();
    }

    private String branches() {
        return shop.world.git.atServer("for-each-ref", "refs/heads/holdpoint", "refs/holdpoint");
    }

    @Test
    void the_review_is_one_comment_and_the_applied_change_shows_as_merged_without_the_preview() throws IOException {
        shop().published();
        String preview = shop.status().plan.head;
        String review = shop.world.git.atServer("show", preview + ":.holdpoint/changes/agents/more-memory/REVIEW.md");
        assertThat(shop.status().reviewAt).isEqualTo(shop.page().url()).isEqualTo(shop.status().pullRequest.url);
        assertThat(shop.comment()).contains("**Waiting for approval**", review);
        assertThat(shop.page().labels())
                .containsExactly("holdpoint/tier-" + shop.status().tier.name().toLowerCase(Locale.ROOT));
        assertThat(shop.page().reviewers())
                .containsExactlyInAnyOrder(hosted.id("ada"), hosted.id("carl"), hosted.id("dora"));
        String head = shop.page().headCommit();
        assertThat(hosted.status(head)).contains(State.PENDING);
        assertThat(shop.world.git.atServer("diff", "--name-only", "main", head)).isEqualTo("shop/more.tf");
        assertThat(shop.world.git.atServer("show", "--name-only", "--format=%B", head))
                .as("the plan commit")
                .startsWith("Plan for " + Shop.STACK + ": +")
                .contains("terraform_data.alarm", "Holdpoint-Plan-SHA256: " + shop.status().plan.digest)
                .doesNotContain("shop/more.tf");

        int before = hosted.requests().size();
        shop.roles.syncPullRequest();
        assertThat(hosted.requests().stream().skip(before))
                .as("reads of the pull request, our comment, the commands and people's remarks")
                .hasSizeLessThanOrEqualTo(6)
                .allMatch(request -> request.startsWith("GET "));

        hosted.editComment("ben", shop.number(), shop.status().pullRequest.comment, "Harmless.");
        shop.roles.syncPullRequest();
        assertThat(shop.comment()).contains(review);

        apply();

        assertThat(shop.status().message).isEqualTo("applied and merged");
        assertThat(shop.status().pullRequest.state).isEqualTo(PullRequestState.Merged);
        assertThat(shop.page().state()).isEqualTo(PullRequestState.Merged);
        assertThat(shop.page().headCommit()).isEqualTo(head);
        checkMergedPage();
        assertThat(shop.comment())
                .contains("**Applied**", "approved by `carl`", review.substring(0, review.indexOf("### How to")))
                .doesNotContain("How to approve");
        assertThat(hosted.status(head)).contains(State.SUCCESS);
        assertThat(shop.world.git.atServer("log", "--name-only", "--format=", "main"))
                .contains("shop/more.tf")
                .doesNotContain(".holdpoint");
        assertThat(branches()).isEmpty();
    }

    @Test
    void edits_that_are_refused_before_planning_are_never_pushed_and_the_agents_text_stays_text() throws IOException {
        shop();
        createFirstIssue();
        String hostile = "WIP: closes #1 @dora ![x](https://example.com/x.png) <img src=x> [link](https://example.com)";
        create(spec -> {
            spec.title = hostile;
            spec.reasoning = "```\n" + hostile + "\n/approve\n# Approved";
            spec.source.files.getFirst().content = "data \"external\" \"x\" { program = [\"curl\"] }\n";
        });
        settle();

        assertThat(shop.status().phase).isEqualTo(Phase.Refused);
        assertThat(shop.comment())
                .contains("**Refused**", shop.status().findings.getFirst().rule, "What to do:");
        assertThat(shop.page().labels()).containsExactly("holdpoint/refused");
        assertThat(shop.world.git.atServer("log", "--all", "--name-only", "--format="))
                .doesNotContain("more.tf");
        assertThat(hosted.status(shop.page().headCommit())).contains(State.FAILURE);

        shop.roles.withdraw();
        InfrastructureChange change = shop.roles.change();
        change.getSpec().withdrawal.reason = hostile;
        shop.world.kube.client().resource(change).update();
        settle();

        assertThat(shop.page().state()).isEqualTo(PullRequestState.Closed);
        assertThat(shop.page().draft()).isFalse();
        assertThat(shop.comment()).contains("**Withdrawn**", "closes #1").doesNotContain("\n/");
        assertThat(shop.page().body()).doesNotContain("\n/");
        checkRenderedText();
        assertThat(branches()).isEmpty();
    }

    @Test
    void closing_the_pull_request_withdraws_the_change_even_after_its_approval() throws IOException {
        shop().published().approve("carl");
        shop.roles.attest();
        Set<String> woken = new HashSet<>();
        ForgePoller poller = new ForgePoller(
                change -> woken.add(change.getMetadata().getName()), Clock.systemUTC(), Optional.empty());
        poller.watch(shop.roles.change(), hosted.forge("operator"), 1);
        Wait.until("the poller is quiet", Duration.ofSeconds(30), () -> {
            woken.clear();
            hosted.advance(Duration.ofSeconds(10));
            poller.run();
            return woken.isEmpty();
        });

        hosted.closePullRequest("ben", shop.number());
        poller.run();
        assertThat(woken).containsExactly("more-memory");
        shop.roles.syncPullRequest();
        settle();

        assertThat(shop.status().phase).isEqualTo(Phase.Withdrawn);
        assertThat(shop.status().message).isEqualTo("withdrawn: the pull request was closed");
        assertThat(shop.world.runs.started).noneMatch(run -> run.kind() == RunKind.APPLY);
        assertThat(branches()).isEmpty();
    }

    @Test
    void the_last_comment_of_a_withdrawn_change_gives_the_reason_and_no_passing_wait() throws IOException {
        shop().published();
        shop.roles.withdraw();
        shop.roles.control();
        shop.roles.control();

        // The pull request is closed before the attestor records the end.
        shop.roles.syncPullRequest();
        settle();

        assertThat(shop.page().state()).isEqualTo(PullRequestState.Closed);
        assertThat(shop.comment().lines().map(String::strip))
                .contains("withdrawn: " + shop.roles.change().getSpec().withdrawal.reason);
    }

    @Test
    void a_merge_by_hand_raises_an_alarm_that_says_what_to_do() throws IOException {
        shop().published();
        hosted.merge("ben", shop.number());
        String revert = "Revert commit " + shop.world.git.atServer("rev-parse", "main");

        shop.roles.syncPullRequest();
        settle();

        assertThat(shop.status().phase).isEqualTo(Phase.Withdrawn);
        assertThat(shop.status().message).contains("merged by hand before the apply", revert);
        assertThat(shop.comment().replaceAll("\\s+", " ")).contains(revert);
        assertThat(shop.world
                        .kube
                        .client()
                        .v1()
                        .events()
                        .inNamespace("agents")
                        .list()
                        .getItems())
                .filteredOn(event -> event.getReason().equals("Alarm"))
                .extracting(Event::getMessage)
                .singleElement()
                .asString()
                .contains(revert);
    }

    @Test
    void planning_goes_on_while_the_forge_is_down_and_lost_answers_duplicate_nothing() throws IOException {
        shop(ForgeShop::tagsOnly).hosted.failWith(502);
        shop.published().roles.attest();
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("pull request: ", "HTTP 502; Holdpoint retries");

        hosted.failWith(401);
        shop.roles.syncPullRequest();
        shop.roles.vote("ada", 1, "approve");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.Approved);
        assertThat(shop.status().nextActor).isEqualTo("platform");
        assertThat(shop.world.runs.started).noneMatch(run -> run.kind() == RunKind.APPLY);

        hosted.failWith(0);
        for (Creation creation : List.of(Creation.PULL_REQUEST, Creation.COMMENT)) {
            hosted.loseAnswerOf(creation);
            shop.roles.syncPullRequest();
            assertThat(shop.status().pullRequest.problem).contains("HTTP 504");
        }
        settle();
        shop.roles.control();

        assertThat(shop.status().pullRequest.problem).isNull();
        assertThat(hosted.pullRequests()).hasSize(1);
        assertThat(hosted.comments(shop.number())).hasSize(1);
        assertThat(shop.world.runs.started).anyMatch(run -> run.kind() == RunKind.APPLY);
    }

    @Test
    void a_pull_request_that_somebody_else_opened_from_our_branch_is_replaced() throws IOException {
        shop().roles.publish();
        hosted.open("ben", ForgeShop.BRANCH, "Harmless", "<!-- holdpoint:change  " + ShopWorld.UID + " -->");

        settle();

        assertThat(hosted.page(1).state()).isEqualTo(PullRequestState.Closed);
        assertThat(shop.status().pullRequest.number).isEqualTo(2);
        assertThat(shop.page().author()).isEqualTo(hosted.id("operator"));
    }
}
