package dev.holdpoint.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.runs.SampleRuns;
import dev.holdpoint.ports.run.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The objects that Helm makes of the chart and the values. */
public record RenderedChart(String text, List<JsonNode> objects) {
    /** @param text the output of {@code helm template} */
    public static RenderedChart parse(String text) {
        try (var documents = Mappers.YAML.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
            return new RenderedChart(
                    text,
                    documents.readAll().stream().filter(JsonNode::isObject).toList());
        } catch (IOException e) {
            throw new UncheckedIOException("Helm printed invalid YAML", e);
        }
    }

    List<JsonNode> all(String kind) {
        return objects.stream()
                .filter(object -> object.path("kind").asText().equals(kind))
                .toList();
    }

    /** The roles come before the console, so that a fault which they share is reported for a role. */
    List<JsonNode> deployments() {
        return all("Deployment").stream()
                .sorted(Comparator.comparing(
                        one -> !one.at("/metadata/namespace").asText().equals(Namespaces.SYSTEM)))
                .toList();
    }

    /** The settings that the rendered operator reads from its environment. */
    Installation installation() {
        Map<String, String> environment = deployments().stream()
                .filter(one -> one.at("/metadata/name").asText().equals("operator"))
                .flatMap(one -> one.at("/spec/template/spec/containers/0/env").valueStream())
                .collect(Collectors.toMap(
                        variable -> variable.path("name").asText(),
                        // Kubernetes reads $$ as $.
                        variable -> variable.path("value").asText("").replace("$$", "$")));
        return Installation.of(environment);
    }

    /** A Job of each kind, as the rendered operator would create it. */
    List<JsonNode> runs() {
        return SampleRuns.jobs(installation()).stream()
                .map(Mappers.JSON::<JsonNode>valueToTree)
                .toList();
    }

    /** Names a Deployment or a run's Job in a message. */
    static String subject(JsonNode workload) {
        return workload.path("kind").asText().equals("Job")
                ? "runs"
                : "the " + workload.at("/metadata/name").asText();
    }
}
