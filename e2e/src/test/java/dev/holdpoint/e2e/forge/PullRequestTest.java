package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.e2e.cluster.Wait;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.runner.ApplyGate;
import io.fabric8.kubernetes.api.model.Event;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a change looks like on a real Gitea, from its opening to its end. */
class PullRequestTest extends OnGitea {
    private void settle() {
        for (int i = 0; i < 2; i++) {
            shop.roles.control();
            shop.roles.syncPullRequest();
            shop.roles.attest();
        }
        shop.roles.control();
    }

    /** Carl approves, and the pod applies and ends. */
    private void apply() {
        shop.approve("carl");
        shop.roles.attest();
        shop.roles.name(ShopAtWork.POD);
        ApplyGate gate = shop.roles.gate(
                shop.roles.with(shop.world.ports().plans(), shop.world.ports().stateStore()),
                shop.roles.assignment(),
                () -> {});
        assertThat(gate.open(ShopAtWork.RENDERED)).isInstanceOf(ApplyGate.Opening.Go.class);
        shop.roles.syncPullRequest();
        assertThat(shop.commitStatus(shop.status().plan.head)).isEqualTo("pending");
        gate.finish(new ApplyOutcome.Applied(0, 0));
        shop.world.runs.pods.clear();
        shop.world.runs.sights.clear();
        settle();
    }

    private void create(Consumer<ChangeSpec> edit) {
        InfrastructureChange change = shop.world.change(Phase.Pending);
        edit.accept(change.getSpec());
        shop.world.kube.client().resource(change).update();
    }

    private List<String> labels() {
        return shop.pullRequest().path("labels").findValuesAsText("name");
    }

    private String branches() {
        return shop.world.git.atServer("branch", "--list", "holdpoint/*");
    }

    @Test
    void the_review_is_one_comment_and_the_applied_change_shows_as_merged_without_the_preview() throws IOException {
        shop().published();
        String preview = shop.status().plan.head;
        String review = shop.world.git.atServer("show", preview + ":.holdpoint/changes/agents/more-memory/REVIEW.md");
        assertThat(shop.status().reviewAt)
                .isEqualTo(shop.pullRequest().path("html_url").asText())
                .isEqualTo(shop.status().pullRequest.url);
        assertThat(shop.comment()).contains("Waiting for approval (0 of 1)", review);
        assertThat(labels())
                .containsExactly("holdpoint/tier-" + shop.status().tier.name().toLowerCase(Locale.ROOT));
        assertThat(shop.pullRequest().path("requested_reviewers").findValuesAsText("login"))
                .containsExactlyInAnyOrder("ada", "carl", "dora");
        assertThat(shop.commitStatus(preview)).isEqualTo("pending");

        shop.proxy.requests.clear();
        shop.roles.syncPullRequest();
        assertThat(shop.proxy.requests).hasSize(2).allMatch(request -> request.startsWith("GET "));

        shop.gitea
                .user("ben")
                .send(
                        "PATCH",
                        shop.repo + "/issues/comments/" + shop.status().pullRequest.comment,
                        Map.of("body", "Harmless."));
        shop.roles.syncPullRequest();
        assertThat(shop.comment()).contains(review);

        apply();

        assertThat(shop.status().message).isEqualTo("applied and merged");
        assertThat(shop.status().pullRequest.state).isEqualTo(PullRequestState.Merged);
        assertThat(shop.pullRequest().path("merged").asBoolean()).isTrue();
        assertThat(shop.pullRequest().path("merge_commit_sha").asText())
                .isEqualTo(shop.world.git.atServer("rev-parse", "main"));
        assertThat(shop.gitea.admin().get(shop.pull() + "/files").findValuesAsText("filename"))
                .containsExactly("shop/more.tf");
        assertThat(shop.comment()).contains("**Applied**", "approved by `carl`", review);
        assertThat(shop.commitStatus(shop.status().branch.changeCommit)).isEqualTo("success");
        assertThat(shop.world.git.atServer("log", "--name-only", "--format=", "main"))
                .contains("shop/more.tf")
                .doesNotContain(".holdpoint");
        assertThat(branches()).isEmpty();
    }

    @Test
    void where_the_forge_does_not_allow_marking_it_merged_it_is_closed_and_says_what_to_enable() throws IOException {
        shop().published();
        shop.gitea
                .admin()
                .send(
                        "PATCH",
                        shop.repo,
                        Map.of(
                                "has_pull_requests",
                                true,
                                "allow_manual_merge",
                                false,
                                "autodetect_manual_merge",
                                false));

        apply();

        assertThat(shop.status().message).isEqualTo("applied and merged");
        assertThat(shop.pullRequest().path("state").asText()).isEqualTo("closed");
        assertThat(shop.comment())
                .contains("merged as " + shop.world.git.atServer("rev-parse", "main"), "Manually merged");
    }

    @Test
    void edits_that_are_refused_before_planning_are_never_pushed_and_the_agents_text_stays_text() throws IOException {
        shop().gitea.admin().post(shop.repo + "/issues", Map.of("title", "An issue"));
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
        assertThat(labels()).containsExactly("holdpoint/refused");
        assertThat(shop.world.git.atServer("log", "--all", "--name-only", "--format="))
                .doesNotContain("more.tf");
        assertThat(shop.commitStatus(shop.pullRequest().at("/head/sha").asText()))
                .isEqualTo("failure");

        shop.roles.withdraw();
        InfrastructureChange change = shop.roles.change();
        change.getSpec().withdrawal.reason = hostile;
        shop.world.kube.client().resource(change).update();
        settle();

        JsonNode pull = shop.pullRequest();
        assertThat(pull.path("state").asText()).isEqualTo("closed");
        assertThat(pull.path("draft").asBoolean()).isFalse();
        assertThat(shop.comment()).contains("**Withdrawn**", "closes #1");
        for (String markdown : List.of(pull.path("body").asText(), shop.comment())) {
            assertThat(markdown).doesNotContain("\n/");
            assertThat(shop.gitea
                            .admin()
                            .attempt("POST", shop.repo + "/markdown", Map.of("Text", markdown, "Mode", "comment"))
                            .body())
                    .contains("closes #1")
                    .doesNotContain("<a ", "<img", "<h1");
        }
        assertThat(shop.gitea.admin().get(shop.repo + "/issues/1/timeline"))
                .as("references to the issue")
                .isEmpty();
        assertThat(shop.gitea.admin().get(shop.repo + "/issues?state=all&mentioned_by=dora"))
                .isEmpty();
        assertThat(branches()).isEmpty();
    }

    @Test
    void closing_the_pull_request_withdraws_the_change_even_after_its_approval() throws IOException {
        shop().published().approve("carl");
        shop.roles.attest();
        Set<String> woken = new HashSet<>();
        ForgePoller poller =
                new ForgePoller(change -> woken.add(change.getMetadata().getName()), Clock.systemUTC());
        poller.watch(shop.roles.change(), shop.forge("operator"), 1);
        Wait.until("the poller is quiet", Duration.ofSeconds(30), () -> {
            woken.clear();
            poller.run();
            return woken.isEmpty();
        });

        shop.gitea.user("ben").send("PATCH", shop.pull(), Map.of("state", "closed"));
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
    void a_merge_by_hand_raises_an_alarm_that_says_what_to_do() throws IOException {
        shop().published();
        Wait.until(
                "Gitea merges",
                Duration.ofSeconds(60),
                () -> shop.gitea
                                .user("ben")
                                .attempt("POST", shop.pull() + "/merge", Map.of("Do", "merge"))
                                .statusCode()
                        == 200);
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
        shop(GiteaShop::tagsOnly).proxy.failWith = 502;
        shop.published().roles.attest();
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("pull request: ", "HTTP 502; Holdpoint retries");

        shop.proxy.failWith = 401;
        shop.roles.syncPullRequest();
        shop.roles.vote("ada", 1, "approve");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.Approved);
        assertThat(shop.status().nextActor).isEqualTo("platform");
        assertThat(shop.world.runs.started).noneMatch(run -> run.kind() == RunKind.APPLY);

        shop.proxy.failWith = 0;
        for (String write : List.of("/pulls", "/issues/1/comments")) {
            shop.proxy.loseAnswerOf = "POST /api/v1" + shop.repo + write;
            shop.roles.syncPullRequest();
            assertThat(shop.status().pullRequest.problem).contains("HTTP 504");
        }
        settle();
        shop.roles.control();

        assertThat(shop.status().pullRequest.problem).isNull();
        assertThat(shop.gitea.admin().get(shop.repo + "/pulls?state=all")).hasSize(1);
        assertThat(shop.comments()).hasSize(1);
        assertThat(shop.world.runs.started).anyMatch(run -> run.kind() == RunKind.APPLY);
    }

    @Test
    void a_pull_request_that_somebody_else_opened_from_our_branch_is_replaced() throws IOException {
        shop().roles.publish();
        shop.gitea
                .user("ben")
                .post(
                        shop.repo + "/pulls",
                        Map.of(
                                "head",
                                GiteaShop.BRANCH,
                                "base",
                                "main",
                                "title",
                                "Harmless",
                                "body",
                                "<!-- holdpoint:change  " + ShopWorld.UID + " -->"));

        settle();

        assertThat(shop.gitea.admin().get(shop.repo + "/pulls/1").path("state").asText())
                .isEqualTo("closed");
        assertThat(shop.status().pullRequest.number).isEqualTo(2);
        assertThat(shop.pullRequest().at("/user/login").asText()).isEqualTo("operator");
    }
}
