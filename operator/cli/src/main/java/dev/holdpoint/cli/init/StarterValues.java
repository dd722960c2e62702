package dev.holdpoint.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.EgressRule;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.Home;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.settings.YamlDocuments;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds {@code values.yaml}. The user's own values win, with {@code --set} last, as in Helm. */
final class StarterValues {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9._:/-]+@sha256:[0-9a-f]{64}");

    private final ObjectNode own = NODES.objectNode();
    private final String image;
    private final Optional<String> architecture;

    /** @param home empty if the CLI was started without its launcher */
    StarterValues(InitContext context, Optional<Home> home) {
        InitOptions options = context.options();
        options.valueFiles.forEach(file -> merge(own, mapping(file)));
        options.sets.forEach(pair -> merge(own, assignment(pair)));
        check(home.map(it -> it.chart().resolve("values.yaml")).map(file -> mapping(file)));
        Optional<String> given =
                Optional.ofNullable(own.remove("image")).map(JsonNode::asText).filter(text -> !text.isEmpty());
        image = context.value(
                Optional.ofNullable(options.image)
                        .or(() -> given)
                        .or(() -> home.flatMap(Home::image))
                        .orElse(null),
                "Holdpoint's image (NAME@sha256:DIGEST)",
                Optional.empty(),
                "this build names no image; pass --image NAME@sha256:DIGEST (docs/install/install.md says how to build and push one)",
                StarterValues::image);
        architecture = home.flatMap(it -> it.architectureOf(image));
    }

    private static String image(String text) {
        if (!IMAGE.matcher(text).matches()) {
            throw UserError.badInput(
                    "the image must be named by digest, as NAME@sha256:DIGEST; `docker buildx imagetools inspect NAME:TAG` prints it");
        }
        return text;
    }

    private void check(Optional<ObjectNode> chart) {
        for (Map.Entry<String, JsonNode> value : own.properties()) {
            String name = value.getKey();
            if (chart.filter(known -> !known.has(name)).isPresent()) {
                throw UserError.badInputLine("the chart has no value '" + name + "'; its values are "
                        + String.join(
                                ", ",
                                chart.get()
                                        .propertyStream()
                                        .map(Map.Entry::getKey)
                                        .toList()));
            }
            if ((name.equals("rosterPin") || name.equals("statesKey"))
                    && !value.getValue().asText("").isEmpty()) {
                throw UserError.badInputLine("init computes the value " + name + "; leave it out");
            }
        }
        own.remove(List.of("rosterPin", "statesKey"));
        JsonNode runs = own.path("runs");
        if (own.hasNonNull("runs")
                && (!runs.isObject()
                        || (runs.hasNonNull("egress") && !runs.get("egress").isArray()))) {
            throw UserError.badInput(
                    "runs must be a mapping, and runs.egress a list of NetworkPolicy rules; pass them with --values FILE");
        }
        if (own.path("keys").asText().startsWith("aws-kms")) {
            throw UserError.badInput(
                    "init writes plain Secrets, which keys: aws-kms refuses; docs/security/keys.md says how to move to KMS afterwards");
        }
    }

    private static ObjectNode mapping(Path file) {
        List<JsonNode> documents =
                YamlDocuments.read(SettingsReader.text(file)).orThrow(why -> UserError.badInputLine(file + ", " + why));
        if (documents.isEmpty()) {
            return NODES.objectNode();
        }
        if (documents.size() == 1 && documents.getFirst() instanceof ObjectNode values) {
            return values;
        }
        throw UserError.badInputLine(file + " must be one YAML mapping of chart values");
    }

    /** The part of Helm's syntax that is commonly used: dotted keys, an escaped dot, and a list in braces. */
    private static ObjectNode assignment(String pair) {
        String[] parts = pair.split("=", 2);
        List<String> keys = List.of(parts[0].split("(?<!\\\\)\\.", -1));
        if (parts.length != 2 || keys.contains("") || parts[0].contains("[") || parts[1].matches("[^{].*,[\\w.]+=.*")) {
            throw UserError.badInputLine(
                    "--set " + parts[0] + ": expected one KEY=VALUE or KEY={A,B}; use --values FILE for anything else");
        }
        JsonNode value = scalar(parts[1]);
        if (parts[1].startsWith("{") && parts[1].endsWith("}")) {
            ArrayNode list = NODES.arrayNode();
            Stream.of(parts[1].substring(1, parts[1].length() - 1).split(",", -1))
                    .filter(item -> !item.isBlank())
                    .forEach(item -> list.add(scalar(item.strip())));
            value = list;
        }
        for (String key : keys.reversed()) {
            value = NODES.objectNode().set(key.replace("\\.", "."), value);
        }
        return (ObjectNode) value;
    }

    private static JsonNode scalar(String text) {
        if (text.matches("true|false")) {
            return NODES.booleanNode(text.equals("true"));
        }
        return text.matches("0|-?[1-9][0-9]{0,17}") ? NODES.numberNode(Long.parseLong(text)) : NODES.textNode(text);
    }

    private static void merge(ObjectNode into, ObjectNode from) {
        from.properties().forEach(entry -> {
            if (into.get(entry.getKey()) instanceof ObjectNode inner && entry.getValue() instanceof ObjectNode more) {
                merge(inner, more);
            } else {
                into.set(entry.getKey(), entry.getValue());
            }
        });
    }

    /** All values but the two that depend on keys. An empty list of the user's, as in a copy of the chart's file, erases nothing. */
    ObjectNode values(ClusterFacts cluster) {
        ObjectNode values = NODES.objectNode().put("image", image);
        values.putArray("installers").add(cluster.installer());
        // The static profile always enforces.
        values.put("hardening", own.path("profile").asText().equals("static") ? "Enforce" : "Audit");
        cluster.values().forEach((name, list) -> values.set(name, SettingsYaml.tree(list)));
        cluster.concurrentPlans().ifPresent(plans -> values.put("concurrentPlans", plans));
        values.put("finishedChangeDays", 90);
        values.putObject("console").put("enabled", true);
        // Also for an image with several architectures, because a plan pins the provider packages of one.
        architecture
                .or(() -> cluster.architectures().stream()
                        .findFirst()
                        .filter(only -> cluster.architectures().size() == 1))
                .ifPresent(name -> Stream.of("/nodeSelector", "/runs/nodeSelector")
                        .forEach(selector -> values.withObject(selector).put(ClusterFacts.ARCHITECTURE, name)));
        ObjectNode given = own.deepCopy();
        values.properties().stream()
                .map(Map.Entry::getKey)
                .filter(name -> given.path(name).isArray() && given.path(name).isEmpty())
                .forEach(given::remove);
        merge(values, given);
        cluster.resolvers().forEach(address -> allow(values, EgressRule.toResolver(address)));
        return values;
    }

    /** Adds a rule to those that the user gave. */
    static void allow(ObjectNode values, EgressRule rule) {
        ArrayNode rules = values.withArray("/runs/egress");
        if (rules.valueStream().noneMatch(rule.tree()::equals)) {
            rules.add(rule.tree());
        }
    }

    /** A warning if pods could get a node on which the image does not run. */
    static Optional<String> mixedNodes(ObjectNode values, ClusterFacts cluster) {
        boolean selected = Stream.of("/nodeSelector", "/runs/nodeSelector")
                .allMatch(selector -> values.at(selector).has(ClusterFacts.ARCHITECTURE));
        return selected || cluster.architectures().size() < 2
                ? Optional.empty()
                : Optional.of("The nodes are " + String.join(" and ", cluster.architectures())
                        + ", and the image's architecture is unknown. Before you install, set "
                        + ClusterFacts.ARCHITECTURE
                        + " in nodeSelector and runs.nodeSelector of values.yaml.");
    }

    static List<String> installers(ObjectNode values) {
        JsonNode names = values.path("installers");
        return names.isArray() ? names.valueStream().map(JsonNode::asText).toList() : List.of(names.asText());
    }

    static String text(ObjectNode values, String rosterPin, String statesKey) {
        return SettingsYaml.text(
                List.of(
                        "Values of Holdpoint's Helm chart, for `holdpoint install`. The chart's own values.yaml describes them all.",
                        "rosterPin is the fingerprint of the first roster. Keep it when the roster changes."),
                values.deepCopy().put("rosterPin", rosterPin).put("statesKey", statesKey));
    }
}
