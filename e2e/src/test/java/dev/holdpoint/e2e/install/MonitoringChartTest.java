package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart's optional objects for Prometheus and Grafana. */
class MonitoringChartTest {
    private static final Path CHART = Path.of(System.getProperty("holdpoint.root", ".."), "charts/holdpoint");
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String ALL = """
            {"metrics": {"serviceMonitor": {"enabled": true, "labels": {"release": "kps"}, "interval": "1m"},
                         "prometheusRule": {"enabled": true, "labels": {"release": "kps"}},
                         "dashboard": {"enabled": true}}}""";

    /** The rendered objects, by kind and name. */
    private static Map<String, JsonNode> render(String values) throws IOException {
        Cache cache = Cache.ofThisMachine();
        Path helm =
                new GoTools(CHART.getParent().getParent(), cache, new Progress(System.err, cache)).binary(GoTool.HELM);
        String text = Command.of(
                        helm.toString(),
                        "template",
                        CHART.toString(),
                        "--set",
                        "image=holdpoint@sha256:%1$s,rosterPin=%1$s,installers={ada}".formatted("a".repeat(64)),
                        "--set-json",
                        values)
                .run();
        Map<String, JsonNode> objects = new TreeMap<>();
        for (JsonNode object :
                YAML.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll()) {
            objects.put(
                    object.path("kind").asText() + "/"
                            + object.at("/metadata/name").asText(),
                    object);
        }
        return objects;
    }

    @Test
    void nothing_needs_the_prometheus_operator_by_default() throws IOException {
        assertThat(render("{}").keySet())
                .contains("Deployment/operator")
                .noneMatch(
                        name -> name.matches("ServiceMonitor/.*|PrometheusRule/.*|.*/holdpoint-(metrics|dashboard)"));
    }

    @Test
    void the_monitor_reaches_every_role_and_rules_and_dashboard_arrive_unchanged() throws IOException {
        Map<String, JsonNode> objects = render(ALL);
        JsonNode monitor = objects.get("ServiceMonitor/holdpoint");
        JsonNode service = objects.get("Service/holdpoint-metrics");

        assertThat(monitor.at("/metadata/labels/release").asText()).isEqualTo("kps");
        assertThat(monitor.at("/spec/endpoints/0/interval").asText()).isEqualTo("1m");
        assertThat(monitor.at("/spec/endpoints/0/port")).isEqualTo(service.at("/spec/ports/0/name"));
        assertThat(service.at("/metadata/labels").properties())
                .containsAll(monitor.at("/spec/selector/matchLabels").properties());
        for (String role : List.of("operator", "attestor", "canary", "retention")) {
            JsonNode pod = objects.get("Deployment/" + role).at("/spec/template");
            assertThat(pod.at("/metadata/labels").properties())
                    .containsAll(service.at("/spec/selector").properties());
            assertThat(pod.findValues("containerPort")).contains(service.at("/spec/ports/0/targetPort"));
        }
        assertThat(objects.get("PrometheusRule/holdpoint").get("spec"))
                .isEqualTo(YAML.readTree(CHART.resolve("monitoring/alerts.yaml").toFile()));
        JsonNode dashboard = objects.get("ConfigMap/holdpoint-dashboard");
        assertThat(dashboard.at("/metadata/labels/grafana_dashboard").textValue())
                .isEqualTo("1");
        assertThat(dashboard.at("/data/holdpoint.json").asText())
                .isEqualTo(Files.readString(CHART.resolve("monitoring/dashboard.json")));
    }

    @Test
    void promtool_accepts_every_query_and_sees_the_alerts_fire(@TempDir Path folder) throws IOException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":", -1))
                        .anyMatch(bin -> Files.isExecutable(Path.of(bin, "promtool"))),
                "promtool is not on the PATH; it comes with Prometheus");
        YAML.writeValue(
                folder.resolve("alerts.yaml").toFile(),
                render(ALL).get("PrometheusRule/holdpoint").get("spec"));
        try (InputStream cases = getClass().getResourceAsStream("/monitoring/alerts-test.yaml")) {
            Files.copy(cases, folder.resolve("alerts-test.yaml"));
        }
        List<String> queries = new ObjectMapper()
                .readTree(CHART.resolve("monitoring/dashboard.json").toFile())
                .findValuesAsText("expr");
        List<Map<String, String>> rules = IntStream.range(0, queries.size())
                .mapToObj(i ->
                        Map.of("record", "query" + i, "expr", queries.get(i).replaceAll("\\$__\\w*interval", "5m")))
                .toList();
        Path dashboard = folder.resolve("dashboard.yaml");
        YAML.writeValue(dashboard.toFile(), Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));

        assertThat(Command.of("promtool", "check", "rules", dashboard.toString())
                        .run())
                .contains("SUCCESS: " + queries.size() + " rules");
        assertThat(Command.of(
                                "promtool",
                                "test",
                                "rules",
                                folder.resolve("alerts-test.yaml").toString())
                        .run())
                .contains("SUCCESS");
    }
}
