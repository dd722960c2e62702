package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.settings.FieldProblem;
import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChartKeysTest {
    @Test
    void the_known_keys_are_those_of_the_chart() throws IOException {
        JsonNode chart = Mappers.YAML.readTree(
                ProjectFolders.ROOT.resolve("charts/holdpoint/values.yaml").toFile());

        ChartKeys.KNOWN.forEach((section, keys) -> assertThat(keys)
                .filteredOn(key -> !key.equals("global"))
                .containsExactlyInAnyOrderElementsOf(
                        chart.at(("/" + section).replace('.', '/').replaceFirst("/$", ""))
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .toList()));
    }

    @Test
    void an_unknown_key_is_named_with_the_one_that_was_meant() throws IOException {
        JsonNode values = Mappers.YAML.readTree("""
                poling: {seconds: 5}
                metrics: {servicemonitor: {enabled: true}, dashboard: {enabled: true, labels: {any: label}}}
                ingress: true
                podLabels: {any: label}
                """);

        assertThat(ChartKeys.unknown(values))
                .extracting(FieldProblem::message)
                .containsExactly(
                        "poling: unknown field; did you mean polling?",
                        "metrics.servicemonitor: unknown field; did you mean metrics.serviceMonitor?",
                        "ingress: unknown field; charts/holdpoint/values.yaml lists the chart's values.");
    }
}
