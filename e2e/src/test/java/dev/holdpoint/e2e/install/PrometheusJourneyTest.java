package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prometheus scrapes the pods as docs/operate/monitoring.md says, with the chart's alerts unchanged. Some series exist only in trouble, so the
 * forge fails during an apply, a change is refused, and the ledger loses entries.
 */
class PrometheusJourneyTest extends OnSoloInstallation {
    private static final Path MONITORING = ROOT.resolve("charts/holdpoint/monitoring");
    private static final String DEV = """
            terraform {
              required_providers {
                time = { source = "hashicorp/time" }
              }
            }

            resource "time_static" "created" {}
            """;
    private static final String SLOW = "\nresource \"time_sleep\" \"slow\" {\n  create_duration = \"10s\"\n}\n";

    private Prometheus prometheus;

    @Test
    void every_query_finds_its_series_and_an_alert_fires(@TempDir Path folder) throws IOException {
        Cache cache = Cache.ofThisMachine();
        GoTools tools = new GoTools(ROOT, cache, new Progress(System.err, cache));
        tools.unavailable(GoTool.MINIO).ifPresent(why -> Assumptions.abort(why));
        onEmptyCluster(DEV, cluster -> {
            MinioServer minio = new MinioServer(
                    folder.resolve("minio"), cluster.authority(), cluster.nodeAddress(), NodePorts.MINIO);
            minio.start(tools.binary(GoTool.MINIO), site.guests());
            installWithCopies(minio);
            Files.copy(MONITORING.resolve("alerts.yaml"), folder.resolve("alerts.yaml"));
            prometheus = new Prometheus(
                    site, DocPage.of(ROOT, "docs/operate/monitoring.md").block("scrape_configs"), folder);
            addDriftChecksAndBackend(minio.createBucket("states"));
            everyPodIsScraped();

            String earlierLedger = inForge("rev-parse", "holdpoint-ledger").strip();
            aChangeIsAppliedWhileTheForgeIsDown();
            aChangeIsRefused();
            awaitSeries("holdpoint_drift_resources");
            assertThat(prometheus.everReturned("ALERTS{alertstate=\"firing\"}"))
                    .as("false alarms")
                    .isEmpty();
            inForge("update-ref", "refs/heads/holdpoint-ledger", earlierLedger);
            theLostEntriesFireAnAlert();

            everyQueryFindsItsSeries();
            aMisspeltNameWouldBeNoticed();
        });
    }

    private void installWithCopies(MinioServer minio) {
        StateCopiesSpec copies = minio.createBucket("copies");
        init("--copies s3://%s/shop --copies-region %s --copies-endpoint %s --copies-ca-file %s"
                .formatted(copies.bucket, copies.region, copies.endpoint, ada.authority()));
        ada.type("HOLDPOINT_COPIES_ACCESS_KEY_ID=%s HOLDPOINT_COPIES_SECRET_ACCESS_KEY=%s holdpoint install ~/holdpoint"
                .formatted(MinioServer.ACCESS_KEY_ID, minio.secretAccessKey()));
    }

    private void addDriftChecksAndBackend(StateCopiesSpec bucket) throws IOException {
        addToTheStack("""
                drift: {interval: 1m}
                backend:
                  type: s3
                  config: [{name: bucket, value: %s}, {name: key, value: dev.tfstate}, {name: region, value: %s},
                    {name: endpoints.s3, value: "%s"}, {name: use_path_style, value: "true"}, {name: use_lockfile, value: "true"}]
                  caBundle: |
                %s""".formatted(bucket.bucket, bucket.region, bucket.endpoint, bucket.caBundle.indent(4)));
    }

    private void everyPodIsScraped() {
        awaitSeries("count(up == 1) == 6");
        assertThat(prometheus.everReturned("holdpoint_start_timestamp_seconds"))
                .extracting(labels -> labels.get("role"))
                .containsExactlyInAnyOrder("operator", "operator", "attestor", "attestor", "canary", "retention");
        assertThat(prometheus.everReturned("up")).as("targets").hasSize(6);
    }

    private void aChangeIsAppliedWhileTheForgeIsDown() {
        String pull = proposeAndApprove(DEV + SLOW);
        awaitSeries("holdpoint_stack_lock_age_seconds{stack=\"live-dev\"}");
        site.withGiteaStopped(data -> {
            awaitSeries("holdpoint_stack_unmerged{stack=\"live-dev\"}");
            awaitSeries("holdpoint_forge_requests_total{code=\"error\"}");
        });
        awaitMerge(pull);
    }

    private void aChangeIsRefused() {
        branch("broken");
        write("live/dev/broken.tf", "output \"id\" {\n  value = terraform_data.missing.id\n}\n");
        assertThat(ada.attempt(AS_AGENT + " --title 'Refer to a missing resource'")
                        .output())
                .containsIgnoringCase("refused");
        awaitSeries("holdpoint_refusals_total");
    }

    private void theLostEntriesFireAnAlert() {
        awaitSeries("ALERTS{alertname=\"HoldpointRepositoryStopped\", alertstate=\"firing\", severity=\"critical\"}");
        String repository = admin.run("get", "changerepositories", "-o", "jsonpath={.items[0].metadata.name}")
                .strip();
        assertThat(prometheus.rules())
                .extracting(rule -> rule.at("/alerts/0/annotations/summary").asText())
                .anyMatch(summary -> summary.startsWith("The ledger of " + repository + " is invalid"));
    }

    private void everyQueryFindsItsSeries() throws IOException {
        List<JsonNode> rules = prometheus.rules();
        assertThat(rules)
                .hasSameSizeAs(new YAMLMapper()
                        .readTree(MONITORING.resolve("alerts.yaml").toFile())
                        .findValues("alert"))
                .allMatch(rule -> rule.path("health").asText().equals("ok"));
        List<String> faults = new ArrayList<>();
        for (JsonNode rule : rules) {
            faults.addAll(new MonitoringQuery(
                            rule.path("name").asText(),
                            rule.path("query").asText(),
                            rule.path("annotations").toString())
                    .unknownNames(prometheus));
        }
        for (MonitoringQuery panel : panels()) {
            faults.addAll(panel.unknownNames(prometheus));
            if (prometheus.everReturned(panel.expression()).isEmpty()) {
                faults.add(panel.name() + ": no data for " + panel.expression());
            }
        }
        assertThat(faults).isEmpty();
    }

    /** The dashboard's queries, with an interval where Grafana would put one. */
    private static List<MonitoringQuery> panels() throws IOException {
        JsonNode dashboard =
                new ObjectMapper().readTree(MONITORING.resolve("dashboard.json").toFile());
        List<MonitoringQuery> queries = dashboard
                .path("panels")
                .valueStream()
                .flatMap(panel -> panel.path("targets")
                        .valueStream()
                        .map(target -> new MonitoringQuery(
                                panel.path("title").asText(),
                                target.path("expr").asText().replaceAll("\\$__(rate_)?interval", "30s"),
                                target.path("legendFormat").asText())))
                .toList();
        assertThat(queries).isNotEmpty().hasSameSizeAs(dashboard.findValues("expr"));
        return queries;
    }

    private void aMisspeltNameWouldBeNoticed() {
        String wrong =
                "absent(holdpoint_leadr) or max by (phse) (holdpoint_changes{phase!~\"Applied|Faild\"}) or holdpoint_leader{rol=\"operator\"}";
        assertThat(new MonitoringQuery("wrong", wrong, "{{ $labels.stak }}").unknownNames(prometheus))
                .containsExactly(
                        "wrong: no series holdpoint_leadr",
                        "wrong: no series holdpoint_changes{phase=~\"Faild\"}",
                        "wrong: no series holdpoint_leader{rol=\"operator\"}",
                        "wrong: no label phse",
                        "wrong: no label stak");
    }

    private void awaitSeries(String query) {
        await("Prometheus finds " + query, () -> !prometheus.everReturned(query).isEmpty());
    }

    private String inForge(String... git) {
        return Command.of(Stream.concat(Stream.of("git"), Stream.of(git)).toList())
                .in(gitea.repositoryFolder("shop", "infra"))
                .run();
    }
}
