package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.doctor.DoctorChecks;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.demo.ExampleDemo;
import dev.holdpoint.devtools.demo.ExistingState;
import dev.holdpoint.devtools.demo.Show;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.install.ExampleShop;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.forge.webhook.Webhooks;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What {@code ./holdpoint demo} shows: the main job on a real cluster and a real Gitea. */
final class ExampleDemoTest {
    @Test
    void an_ordinary_repository_goes_from_import_to_a_merged_pull_request_and_a_refusal() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        Path root = Path.of(System.getProperty("holdpoint.root", "."));
        InstalledCluster.trouble()
                .or(() -> new GoTools(root, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));
        InstalledCluster installed = InstalledCluster.withExample();
        try (KubernetesClient admin = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(
                        installed.cluster().adminKubeconfig().toFile()))
                .build()) {
            // Before the demo, because the kubelet takes a minute to show it to the running operator.
            admin.secrets()
                    .inNamespace("holdpoint-system")
                    .withName("operator-git")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), """
                            {"stringData": {"webhook-secret": "It's a Secret to Everybody\\n"}}""");
            String story = play(installed, admin, false);
            assertThat(story)
                    .contains(
                            "✓ finance reads the orders",
                            "✓ the guard refuses the plan",
                            "✓ Holdpoint has the bucket's lock",
                            "✓ the ledger verifies",
                            "✓ the console lists all stacks");
            // The command adds ten lines of its own.
            assertThat(story.lines()).hasSizeLessThanOrEqualTo(140);
            assertThat(play(installed, admin, true))
                    .contains(
                            "an earlier demo on this cluster",
                            "✓ the state is unchanged",
                            "✓ production waited, and was applied after staging");
            aPersonsPullRequestIsAppliedAndMerged(
                    admin, new ExampleShop(root, cache, installed.name(), progress).gitea(installed.cluster()));
            doctorFindsNoProblemOnTheForge(admin);
            theOperatorAcceptsAWebhook(admin);
        } finally {
            installed.stop();
        }
    }

    /** Returns what the demo printed. */
    private static String play(InstalledCluster installed, KubernetesClient admin, boolean verbose) throws IOException {
        Progress progress = new Progress(System.err, installed.cache());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int failures = new ExampleDemo(
                        DemoTest.site(installed),
                        new ExampleShop(installed.root(), installed.cache(), installed.name(), progress),
                        new ExistingState(installed.root(), installed.cache(), progress),
                        new Show(new PrintStream(out, true, StandardCharsets.UTF_8), verbose))
                .play(progress);
        String printed = out.toString(StandardCharsets.UTF_8);
        assertThat(failures).as(() -> RoleLogs.tail(admin) + printed).isZero();
        return printed;
    }

    /** Cleo and Ben use only the forge; the API server is read to know when to go on. */
    private static void aPersonsPullRequestIsAppliedAndMerged(KubernetesClient admin, GiteaServer gitea) {
        String repository = "/repos/" + ExampleShop.REPOSITORY;
        byte[] content = "resource \"terraform_data\" \"cache\" {}\n".getBytes(StandardCharsets.UTF_8);
        gitea.user("cleo")
                .post(
                        repository + "/contents/live/prod/cache.tf",
                        Map.of(
                                "new_branch",
                                "cache",
                                "message",
                                "Add a cache",
                                "content",
                                Base64.getEncoder().encodeToString(content)));
        long number = gitea.user("cleo")
                .post(repository + "/pulls", Map.of("base", "main", "head", "cache", "title", "Add a cache"))
                .path("number")
                .asLong();
        String pull = repository + "/pulls/" + number;
        Supplier<Optional<ChangeStatus>> status = () ->
                admin.resources(InfrastructureChange.class).inNamespace("holdpoint-agents").list().getItems().stream()
                        .filter(change -> change.getMetadata().getName().startsWith("pr-" + number + "-")
                                && change.getStatus() != null)
                        .map(InfrastructureChange::getStatus)
                        .findFirst();
        Supplier<String> described =
                () -> admin.getKubernetesSerialization().asYaml(status.get().orElse(null));

        TestInstallation.until(
                described,
                () -> status.get()
                        .filter(it -> it.phase == Phase.AwaitingApproval
                                && it.pullRequest != null
                                && it.pullRequest.reviewersRound != null)
                        .isPresent());
        assertThat(gitea.user("ben")
                        .get(repository + "/issues/" + number + "/comments")
                        .findValuesAsText("body"))
                .anyMatch(comment -> comment.contains("terraform_data.cache"));
        gitea.user("ben")
                .review(
                        pull,
                        "APPROVED",
                        gitea.user("ben").get(pull).at("/head/sha").asText(),
                        "");

        TestInstallation.until(
                described, () -> gitea.user("cleo").get(pull).path("merged").asBoolean());
        assertThat(status.get().orElseThrow().phase).isEqualTo(Phase.Applied);
        assertThat(gitea.user("cleo").get(repository + "/contents/live/prod").findValuesAsText("name"))
                .contains("cache.tf");
    }

    private static void doctorFindsNoProblemOnTheForge(KubernetesClient admin) {
        assertThat(new DoctorChecks(admin, Clock.systemUTC()).findings())
                .filteredOn(finding -> finding.what().contains(" account: "))
                .hasSize(3)
                .allMatch(finding -> finding.well() && finding.remedy().isEmpty());
    }

    private static void theOperatorAcceptsAWebhook(KubernetesClient admin) {
        String pod = admin.pods()
                .inNamespace("holdpoint-system")
                .withLabel("app.kubernetes.io/name", "operator")
                .list()
                .getItems()
                .getFirst()
                .getStatus()
                .getPodIP();
        String repository = admin.resources(ChangeRepository.class)
                .list()
                .getItems()
                .getFirst()
                .getMetadata()
                .getName();
        HttpRequest delivery = HttpRequest.newBuilder(
                        URI.create("http://" + pod + ":" + Webhooks.PORT + "/webhooks/operator/" + repository))
                .header("X-Gitea-Signature", "757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17")
                .timeout(Duration.ofSeconds(10))
                .POST(HttpRequest.BodyPublishers.ofString("Hello, World!"))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            Wait.until(
                    "the operator accepts a signed delivery",
                    Duration.ofMinutes(2),
                    () -> http.sendAsync(delivery, HttpResponse.BodyHandlers.discarding())
                            .handle((response, refused) -> refused == null && response.statusCode() == 202)
                            .join());
        }
    }
}
