package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.app.metrics.DriftMetricsTest;
import dev.holdpoint.app.metrics.ProcessMetrics;
import dev.holdpoint.app.metrics.RoleMetrics;
import dev.holdpoint.app.process.HealthServer;
import dev.holdpoint.app.services.CanaryCommand;
import dev.holdpoint.app.services.RetentionCommand;
import dev.holdpoint.kubernetes.storage.StorageUsage;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Dashboard, alert rules and docs name only metrics that a role exports, and the docs list all of them. */
class NamedMetricsTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root"));
    private static final Pattern NAME = Pattern.compile("\\b(holdpoint|operator_sdk)_[a-z_]+");

    private final Set<String> exported = new TreeSet<>();

    @BeforeEach
    void scrapeEveryRole() throws IOException, InterruptedException {
        scrape(operator()::scrape);
        scrape(
                CanaryCommand.metrics(() -> new CanaryCommand.Observation(
                        List.of(RuleTrouble.of("holdpoint-s1", "it was changed")), Instant.EPOCH))::scrape);
        scrape(
                RetentionCommand.metrics(() ->
                        new RetentionCommand.Look(Instant.EPOCH, Optional.of(StorageUsage.of(1000, List.of())), 2))
                        ::scrape);
    }

    @AfterEach
    void uninstall() {
        Telemetry.install(new Telemetry() {});
    }

    /** An operator to which everything has happened once. */
    private static RoleMetrics operator() {
        RoleMetrics metrics = new RoleMetrics("operator");
        StackState state = new StackState();
        state.setMetadata(new ObjectMetaBuilder().withName("shop").build());
        state.setStatus(new StackStateStatus());
        state.getStatus().lock = new LockStatus();
        state.getStatus().lock.since = Instant.EPOCH.toString();
        state.getStatus().unmerged = 1L;
        metrics.inventory(List::of, () -> List.of(state));
        metrics.drift(() -> List.of(DriftMetricsTest.drifted("shop", Instant.EPOCH)));
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        metrics.repositories(() -> List.of(repository));
        metrics.sdk().finishedReconciliation(state, Map.of());
        Telemetry.get().stateCopies(List.of(new CopyHealth("shop", true, true)));
        Telemetry.get().heldBackends(Map.of("shop", true));

        FindingStatus finding = new FindingStatus();
        finding.rule = "own-rule";
        finding.severity = "refuse";
        ChangeStatus refused = new ChangeStatus();
        refused.phase = Phase.Refused;
        refused.findings = List.of(finding);
        Telemetry.get().statusWritten(new InfrastructureChange(), refused, Instant.EPOCH);
        Telemetry.get().forgeRequest("GET", OptionalInt.empty(), Duration.ZERO);

        try (KubeServer server = new KubeServer();
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(new ConfigBuilder(server.client().getConfiguration()).build())
                        .withHttpClientFactory(new JdkHttpClientFactory())
                        .withHttpClientBuilderConsumer(
                                http -> http.addOrReplaceInterceptor("metrics", metrics.apiRequests()))
                        .build()) {
            client.resources(InfrastructureStack.class).list();
        }
        assertThat(metrics.scrape())
                .contains("holdpoint_kubernetes_requests_total{code=\"200\",role=\"operator\",verb=\"list\"} 1.0");
        return metrics;
    }

    private void scrape(Supplier<String> metrics) throws IOException, InterruptedException {
        try (HealthServer server = new HealthServer(new InetSocketAddress(0), () -> "");
                HttpClient http = HttpClient.newHttpClient()) {
            server.metrics(metrics);
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create("http://localhost:" + server.port() + "/metrics"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.headers().firstValue("Content-Type"))
                    .hasValue("text/plain; version=0.0.4; charset=utf-8");
            exported.addAll(names(response.body()));
        }
    }

    private static List<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).toList();
    }

    @Test
    void every_named_metric_is_exported() throws IOException {
        for (String file : List.of(
                "charts/holdpoint/monitoring/alerts.yaml",
                "charts/holdpoint/monitoring/dashboard.json",
                "docs/operate/monitoring.md")) {
            assertThat(names(Files.readString(ROOT.resolve(file))))
                    .as(file)
                    .isNotEmpty()
                    .isSubsetOf(exported);
        }
    }

    @Test
    void the_docs_list_every_metric_and_every_alert() throws IOException {
        assertThat(names(Files.readString(ROOT.resolve("docs/operate/monitoring.md"))))
                .containsAll(exported.stream()
                        .filter(name -> name.startsWith("holdpoint_"))
                        .map(name -> name.replaceFirst("_seconds_(bucket|count|sum|max)$", "_seconds"))
                        .toList());
        assertThat(Files.readString(ROOT.resolve("docs/operate/monitoring.md")))
                .contains(Pattern.compile("alert: (\\w+)")
                        .matcher(Files.readString(ROOT.resolve("charts/holdpoint/monitoring/alerts.yaml")))
                        .results()
                        .map(alert -> "| `" + alert.group(1) + "` |")
                        .toList());
    }

    @Test
    void retention_reports_no_usage_before_its_first_check_and_then_the_latest() {
        AtomicReference<RetentionCommand.Look> look =
                new AtomicReference<>(new RetentionCommand.Look(Instant.EPOCH, Optional.empty(), 0));
        ProcessMetrics metrics = RetentionCommand.metrics(look::get);
        assertThat(metrics.scrape()).doesNotContain("holdpoint_custody");

        for (int budget : List.of(1000, 2000)) {
            look.set(new RetentionCommand.Look(Instant.EPOCH, Optional.of(StorageUsage.of(budget, List.of())), 7));
            System.gc();
            assertThat(metrics.scrape())
                    .contains(
                            "\nholdpoint_custody_budget_bytes " + budget + ".0\n",
                            "\nholdpoint_custody_bytes{kind=\"state\"} 0.0\n",
                            "\nholdpoint_retention_deleted_total 7.0\n");
        }
    }
}
