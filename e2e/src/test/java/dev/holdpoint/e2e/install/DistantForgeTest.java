package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.journey.TeamJourney;
import dev.holdpoint.e2e.journey.TeamSite;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A module edit for 30 stacks, with Gitea 250 ms away and a node that has room for three applies. The signed settings name the proxy, so
 * this journey has its own installation. The proxy's log is kept in {@code target/distant-forge.tsv}.
 */
class DistantForgeTest extends TeamJourney {
    private static final int STACKS = 30;
    private static final String MODULE = "modules/service/main.tf";
    private static final String OTHER = "other/dev/main.tf";
    private static final long SIDECAR_MIB = 1024;

    /** How long no stack may advance. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    private KubernetesClient client;

    @Test
    void one_approval_applies_thirty_stacks_while_another_pull_request_gets_its_review(@TempDir Path files)
            throws IOException {
        writeStacks(files);
        try (TeamSite own = new TeamSite(EmptyCluster.NAME, files);
                KubernetesClient kube = new KubernetesClientBuilder()
                        .withHttpClientFactory(new JdkHttpClientFactory())
                        .withConfig(Config.fromKubeconfig(
                                own.cluster().adminKubeconfig().toFile()))
                        .build()) {
            client = kube;
            try {
                use(own);
                install();
                editTheModule();
            } catch (AssertionError | RuntimeException e) {
                own.describe();
                throw e;
            }
        }
    }

    /** A first plan of {@code terraform_data} on a development stack needs one approval, so no state must be imported. */
    private static void writeStacks(Path files) {
        TextFile.write(files.resolve(MODULE), resource("service", "v1"));
        TextFile.write(files.resolve(OTHER), resource("api", "v1"));
        for (int i = 1; i <= STACKS; i++) {
            TextFile.write(
                    files.resolve("team" + i + "/dev/main.tf"),
                    "module \"service\" {\n  source = \"../../modules/service\"\n}\n");
        }
    }

    /** An apply requests a quarter of the node's memory. The roles and the plans take from the last quarter. */
    private void install() throws IOException {
        Quantity memory = client.nodes()
                .list()
                .getItems()
                .getFirst()
                .getStatus()
                .getAllocatable()
                .get("memory");
        long quarterMiB = (memory.getNumericalAmount().longValue() >> 20) / 4;
        site.delayForge(Duration.ofMillis(250), ROOT.resolve("e2e/target/distant-forge.tsv"));
        site.installForThree(
                "runs.resources.limits.memory=" + (quarterMiB - SIDECAR_MIB) + "Mi",
                "runs.sidecarResources.limits.memory=" + SIDECAR_MIB + "Mi");
        awaitSettingsInGit();
    }

    private void editTheModule() throws IOException {
        ApplyPodCounter pods = new ApplyPodCounter();
        client.pods().inNamespace("holdpoint-runs-apply").inform(pods);
        branch("wide");
        String start = ada.type("git rev-parse HEAD").strip();
        edit(MODULE, "v1", "v2");
        String wide = open("Upgrade the service");
        Instant opened = Instant.now();
        awaitStacks(wide, STACKS, it -> it.pullRequest != null && it.pullRequest.planShownAt != null);
        awaitPlan(wide, STACKS + " stacks", "One approval covers all plans");
        printTime("To the review", opened);

        clickApprove(wide, "ben");
        Instant approved = Instant.now();
        awaitStacks(wide, 1, it -> it.phase == Phase.Applied);
        reviewAnotherStack();
        List<Phase> atOtherReview = statuses(wide).stream().map(it -> it.phase).toList();
        awaitComment(wide, STACKS + " stacks");
        awaitStacks(wide, STACKS, it -> it.phase == Phase.Applied);
        awaitMerge(wide);
        printTime("Approval to merge", approved);
        System.err.println(
                "Apply pods: " + pods.mostAtOnce() + " at once, " + pods.waitedForRoom() + " waited for room");
        awaitComment(wide, "**Applied** · " + STACKS + " stacks");

        assertThat(onMain(MODULE)).contains("v2");
        assertThat(ada.type("git log --first-parent --oneline " + start + "..origin/main"))
                .hasLineCount(1);
        assertThat(statuses(wide)).hasSize(STACKS);
        verifyLedger();
        assertThat(atOtherReview).as("stacks were still queued").contains(Phase.Approved);
        assertThat(pods.mostAtOnce()).isEqualTo(3);
        assertThat(pods.waitedForRoom()).isPositive();
    }

    private void reviewAnotherStack() throws IOException {
        branch("other");
        edit(OTHER, "v1", "v2");
        String pull = open("Deploy the API");
        Instant opened = Instant.now();
        awaitStacks(pull, 1, it -> it.phase == Phase.AwaitingApproval);
        awaitPlan(pull, "1 to add");
        printTime("To the other review", opened);
    }

    /** Waits for as long as the pull request's stacks advance and none fails, and prints their phases. */
    private void awaitStacks(String pull, int count, Predicate<ChangeStatus> done) {
        Predicate<List<ChangeStatus>> reached = all -> all.stream().filter(done).count() >= count;
        for (List<ChangeStatus> seen = statuses(pull); !reached.test(seen); seen = statuses(pull)) {
            Map<Phase, Long> before = phases(seen);
            System.err.println(LocalTime.now(ZoneOffset.UTC).withNano(0) + " pull request " + pull + ": " + before);
            boolean advanced = !before.containsKey(Phase.Failed)
                    && !before.containsKey(Phase.Refused)
                    && Wait.quietly(PATIENCE, Duration.ofSeconds(4), () -> {
                        List<ChangeStatus> now = statuses(pull);
                        return reached.test(now) || !phases(now).equals(before);
                    });
            assertThat(advanced)
                    .withFailMessage(() -> "Pull request " + pull + " stopped at " + before + ": "
                            + statuses(pull).stream()
                                    .map(it -> it.message)
                                    .distinct()
                                    .toList() + "\n" + comments(pull))
                    .isTrue();
        }
    }

    private List<ChangeStatus> statuses(String pull) {
        return client.resources(InfrastructureChange.class).inNamespace("holdpoint-agents").list().getItems().stream()
                .filter(it -> it.getMetadata().getName().startsWith("pr-" + pull + "-"))
                .map(InfrastructureChange::getStatus)
                .filter(it -> it != null && it.phase != null)
                .toList();
    }

    private static Map<Phase, Long> phases(List<ChangeStatus> statuses) {
        return statuses.stream().collect(Collectors.groupingBy(it -> it.phase, TreeMap::new, Collectors.counting()));
    }

    private static void printTime(String step, Instant since) {
        System.err.println(step + ": " + Duration.between(since, Instant.now()).toSeconds() + " s");
    }
}
