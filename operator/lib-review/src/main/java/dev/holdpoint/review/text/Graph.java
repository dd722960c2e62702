package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A Mermaid graph of direct references between the resources that a plan changes, one node per resource block. */
final class Graph {
    private static final int MOST_EDGES = 40;
    private static final int LONGEST_LABEL = 60;

    private Graph() {}

    /** {@code to} refers to {@code from}. */
    private record Edge(String from, String to) {}

    /** The fenced graph; empty if it would have no edges. */
    static Optional<String> of(ReviewModel model) {
        Map<String, ClassifiedChange> blocks = new TreeMap<>();
        model.seen()
                .classified()
                .forEach(one ->
                        blocks.merge(Address.configured(one.action().address()), one, (a, b) -> b.lost() ? b : a));
        List<Edge> edges = blocks.keySet().stream()
                .flatMap(to -> references(model, to)
                        .filter(from -> blocks.containsKey(from) && !from.equals(to))
                        .map(from -> new Edge(from, to)))
                .sorted(Comparator.comparing(edge -> !blocks.get(edge.from()).lost()))
                .toList();
        if (edges.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> nodes = new LinkedHashMap<>();
        StringBuilder arrows = new StringBuilder();
        for (Edge edge : edges.subList(0, Math.min(MOST_EDGES, edges.size()))) {
            nodes.putIfAbsent(edge.from(), "n" + nodes.size());
            nodes.putIfAbsent(edge.to(), "n" + nodes.size());
            arrows.append("  " + nodes.get(edge.from()) + " --> " + nodes.get(edge.to()) + "\n");
        }
        StringBuilder out = new StringBuilder("```mermaid\ngraph LR\n");
        nodes.forEach((address, node) ->
                out.append("  " + node + "[\"" + label(address) + "\"]:::" + colour(blocks.get(address)) + "\n"));
        return Optional.of(out.append(arrows)
                .append("  classDef destroyed fill:#f8d7da,stroke:#b02a37,color:#58151c\n")
                .append("  classDef changed fill:#fff3cd,stroke:#997404,color:#664d03\n")
                .append("  classDef created fill:#d1e7dd,stroke:#146c43,color:#0a3622\n")
                .append("```\n")
                .append("\nAn arrow points to the resource that refers to the other. Red: destroyed or replaced."
                        + " Yellow: changed. Green: created.")
                .append(edges.size() > MOST_EDGES ? " " + MOST_EDGES + " of " + edges.size() + " arrows shown." : "")
                .append("\n")
                .toString());
    }

    private static Stream<String> references(ReviewModel model, String address) {
        String module = Address.module(address);
        return model.plan().configured().getOrDefault(address, Map.of()).values().stream()
                .flatMap(Set::stream)
                .map(reference -> Address.configured(reference).split("\\.", 3))
                .filter(parts -> parts.length >= 2)
                .map(parts -> (module.isEmpty() ? "" : module + ".") + parts[0] + "." + parts[1])
                .distinct()
                .sorted();
    }

    private static String colour(ClassifiedChange one) {
        if (one.lost() && one.action().effect() != Effect.FORGET) {
            return "destroyed";
        }
        return one.judgedAs() == Effect.CREATE ? "created" : "changed";
    }

    /** Only characters that no version of Mermaid reads as syntax. The end of an address says most. */
    private static String label(String address) {
        String safe = address.replaceAll("[^A-Za-z0-9_. -]", "_");
        return safe.length() <= LONGEST_LABEL ? safe : "…" + safe.substring(safe.length() - LONGEST_LABEL + 1);
    }
}
