package dev.holdpoint.e2e.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.cluster.LoopbackPort;
import dev.holdpoint.e2e.cluster.ServerProcess;
import dev.holdpoint.e2e.journey.TeamSite;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/** A Prometheus from conda-forge, beside a cluster. It ends with that cluster. */
final class Prometheus {
    private static final String VERSION = "2.34.0";
    private static final YAMLMapper YAML = new YAMLMapper();

    private final String address = "127.0.0.1:" + LoopbackPort.free();
    private final long started = Instant.now().getEpochSecond();

    /**
     * @param configuration for a Prometheus in the cluster; this one gets a kubeconfig instead, and short intervals
     * @param folder has the rule files, and gets the data
     */
    Prometheus(TeamSite site, String configuration, Path folder) throws IOException {
        ObjectNode settings = (ObjectNode) YAML.readTree(configuration);
        settings.putObject("global").put("scrape_interval", "2s").put("evaluation_interval", "2s");
        settings.withObject("/scrape_configs/0/kubernetes_sd_configs/0")
                .put("kubeconfig_file", site.cluster().adminKubeconfig().toString());
        Path file = TextFile.write(folder.resolve("prometheus.yaml"), YAML.writeValueAsString(settings));
        Cache cache = Cache.ofThisMachine();
        Path program = Conda.find(System.getenv())
                .orElseGet(() -> Assumptions.abort("Prometheus comes from conda-forge; put micromamba on the PATH"))
                .install("prometheus", VERSION, cache, new Progress(System.err, cache))
                .resolve("bin/prometheus");
        ServerProcess.start(
                        site.guests(),
                        "prometheus",
                        List.of(
                                program.toString(),
                                "--config.file=" + file,
                                "--storage.tsdb.path=" + folder.resolve("data"),
                                "--web.listen-address=" + address),
                        Map.of())
                .awaitLog("Server is ready");
    }

    /** The labels of each series that a query has returned at some time since the start, with a value other than NaN. */
    List<Map<String, String>> everReturned(String query) {
        return get("query_range?step=2&start=" + started + "&end="
                        + Instant.now().getEpochSecond() + "&query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .path("result")
                .valueStream()
                .filter(series -> series.path("values")
                        .valueStream()
                        .anyMatch(sample -> !sample.path(1).asText().equals("NaN")))
                .map(series -> series.path("metric")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, label -> label.getValue().asText())))
                .toList();
    }

    /** The alerting rules, each with its health and its active alerts. */
    List<JsonNode> rules() {
        return get("rules")
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .toList();
    }

    private JsonNode get(String path) {
        try (InputStream in =
                URI.create("http://" + address + "/api/v1/" + path).toURL().openStream()) {
            return new ObjectMapper().readTree(in).path("data");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
