package dev.holdpoint.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.settings.FieldProblem;
import dev.holdpoint.settings.Misspelling;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds keys that the chart ignores. Its schema refuses them in most sections, but earlier releases accepted them in these.
 * The keys are listed here because {@code policies} also runs where there is no chart.
 */
final class ChartKeys {
    /** By the section's name with a dot; the top level has none. Helm passes {@code global} to every chart. */
    static final Map<String, List<String>> KNOWN = Map.of(
            "",
            List.of("""
                    affinity agents autopilot cilium concurrentPlans console controllerManagers custodyMegabytes disruptionBudget
                    extraCAs finishedChangeDays formerImages global hardening image imagePullSecrets installers joiners keys
                    logFormat logLevel metrics mutators nodeSelector podAnnotations podLabels polling priorityClassName profile
                    proxy pullPolicy replicas resources rosterPin runs schedulers standbyStacks statesKey tolerations webhooks""".split("\\s")),
            "webhooks.",
            List.of("operator", "attestor", "from"),
            "metrics.",
            List.of("serviceMonitor", "prometheusRule", "dashboard"),
            "metrics.serviceMonitor.",
            List.of("enabled", "labels", "interval"),
            "metrics.prometheusRule.",
            List.of("enabled", "labels"),
            "metrics.dashboard.",
            List.of("enabled", "labels"));

    private ChartKeys() {}

    static List<FieldProblem> unknown(JsonNode values) {
        return unknown("", values).toList();
    }

    private static Stream<FieldProblem> unknown(String section, JsonNode values) {
        List<String> known = KNOWN.get(section);
        return known == null
                ? Stream.empty()
                : values.propertyStream()
                        .flatMap(field -> known.contains(field.getKey())
                                ? unknown(section + field.getKey() + ".", field.getValue())
                                : Stream.of(problem(section, field.getKey(), known)));
    }

    private static FieldProblem problem(String section, String key, List<String> known) {
        return new FieldProblem(
                section + key,
                section + Excerpt.marked(key, 160) + ": unknown field; "
                        + Misspelling.of(key, known)
                                .map(meant -> "did you mean " + section + meant + "?")
                                .orElse("charts/holdpoint/values.yaml lists the chart's values."));
    }
}
