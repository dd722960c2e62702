package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.forge.webhook.Webhooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart is made from the manifests, and both install the same. */
class ChartTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", "..")).toAbsolutePath().normalize();
    static final Path CHART = ROOT.resolve("charts/holdpoint");
    private static final String HEADER =
            "{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}\n";

    /** In the static profile the API server has the rules from its own files. */
    private static final String UNLESS_STATIC = "{{- if ne .Values.profile \"static\" }}\n" + HEADER;

    /** Values that an earlier release saved lack the key. */
    private static final String WITH_BUDGET = "{{- if ne (toString .Values.disruptionBudget) \"false\" }}\n" + HEADER;

    private static final String ACTION =
            "{{ if eq (.Values.hardening | default \"Enforce\") \"Audit\" }}Warn{{ else }}Deny{{ end }}";

    private static final String END = "{{- end }}\n";
    private static final String KEEP = "helm.sh/resource-policy: keep";
    private static final String IMAGE = "required \"image: name it by digest\" .Values.image";

    /** In this order: a rule lists images, everything else has one. */
    private static final List<Map.Entry<String, String>> VALUES = List.of(
            Map.entry(
                    "['${image}']",
                    "['{{ join \"', '\" (prepend (.Values.formerImages | default list) (" + IMAGE + ")) }}']"),
            Map.entry("${image}", "{{ " + IMAGE + " }}"),
            Map.entry("${pullPolicy}", "{{ .Values.pullPolicy }}"),
            Map.entry("replicas: 2", "replicas: {{ .Values.replicas | default 2 }}"),
            Map.entry("LOG_LEVEL, value: info", "LOG_LEVEL, value: {{ .Values.logLevel | default \"info\" | quote }}"),
            Map.entry(
                    "LOG_FORMAT, value: text", "LOG_FORMAT, value: {{ .Values.logFormat | default \"text\" | quote }}"),
            Map.entry(
                    "CONCURRENT_PLANS, value: \"8\"",
                    "CONCURRENT_PLANS, value: {{ .Values.concurrentPlans | default 8 | quote }}"),
            Map.entry(
                    "CHANGE_DAYS, value: \"0\"",
                    "CHANGE_DAYS, value: {{ .Values.finishedChangeDays | default 0 | quote }}"),
            Map.entry("${standbyStacks}", "{{ .Values.standbyStacks }}"),
            Map.entry("${custodyMegabytes}", "{{ .Values.custodyMegabytes }}"),
            Map.entry("${rosterPin}", "{{ required \"rosterPin: the first roster's fingerprint\" .Values.rosterPin }}"),
            Map.entry(
                    "${installer}",
                    "{{ join \"', '\" (required \"installers: with none, nobody could ever upgrade\" .Values.installers) }}"),
            Map.entry("${agent}", "{{ join \"', '\" .Values.agents }}"),
            Map.entry("${joiner}", "{{ join \"', '\" .Values.joiners }}"),
            Map.entry("${controllerManager}", "{{ join \"', '\" .Values.controllerManagers }}"),
            Map.entry("${scheduler}", "{{ join \"', '\" .Values.schedulers }}"),
            Map.entry("${mutator}", "{{ join \"', '\" .Values.mutators }}"),
            Map.entry("${keys}", "{{ .Values.keys | default \"secrets\" }}"),
            Map.entry("${statesKey}", "{{ .Values.statesKey }}"),
            Map.entry("${runPlacement}", "{{ include \"holdpoint.runPlacement\" . | fromJsonArray | join \"', '\" }}"),
            Map.entry("${outbound}", "{{ include \"holdpoint.outbound\" . | fromJsonArray | join \"', '\" }}"));

    @Test
    void the_committed_chart_is_what_the_manifests_make_it() throws IOException {
        SortedMap<String, String> made = chart();
        if (System.getProperty("holdpoint.write") != null) {
            made.forEach((name, text) -> TextFile.write(CHART.resolve(name), text));
        }
        SortedMap<String, String> committed = new TreeMap<>();
        try (Stream<Path> files = Files.list(CHART.resolve("templates"))) {
            for (Path file : files.toList()) {
                committed.put("templates/" + file.getFileName(), Files.readString(file));
            }
        }
        assertThat(committed.remove("templates/NOTES.txt")).contains("holdpoint doctor");
        committed.keySet().removeIf(name -> name.matches("templates/(monitoring-.*[.]yaml|console[.]yaml|_.*[.]tpl)"));
        assertThat(committed).isEqualTo(made);
    }

    private static SortedMap<String, String> chart() throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        // Among the templates, because Helm never changes what lies in its folder for kinds.
        for (Path crd : list(ROOT.resolve("crds"))) {
            files.put("templates/crd-" + crd.getFileName(), HEADER + kept(Files.readString(crd)));
        }
        for (String folder : List.of("base", "policies")) {
            for (Path file : list(ROOT.resolve("manifests/" + folder))) {
                String text = Files.readString(file);
                for (Map.Entry<String, String> value : VALUES) {
                    text = text.replace(value.getKey(), value.getValue());
                }
                boolean budget = file.endsWith("disruption-budget.yaml");
                text = withPodValues(file, budget ? text : kept(text));
                boolean rule = folder.equals("policies");
                if (Hardening.OPENINGS.keySet().stream().anyMatch(id -> file.endsWith("holdpoint-" + id + ".yaml"))) {
                    // The binding that depends on the mode is the file's last.
                    text = text.replaceFirst("(?s)^(.*- )Deny\n", "$1" + ACTION + "\n");
                }
                String condition = rule ? UNLESS_STATIC : budget ? WITH_BUDGET : "";
                files.put(
                        "templates/" + file.getFileName(),
                        condition.isEmpty() ? HEADER + text : condition + text + END);
            }
        }
        for (String role : List.of("operator", "attestor")) {
            String text = Files.readString(ROOT.resolve("manifests/webhooks/" + role + ".yaml"))
                    .replace("from: []", "from: {{ toJson (.Values.webhooks.from | default list) }}");
            // The parentheses allow values that were saved by a release without this key.
            String condition = "{{- if (.Values.webhooks)." + role + " }}\n";
            files.put("templates/webhooks-" + role + ".yaml", condition + HEADER + text + END);
        }
        return files;
    }

    /** Calls the hand-written templates that add the values for pods and their network. */
    private static String withPodValues(Path file, String text) {
        if (file.endsWith("network.yaml")) {
            return text.replaceAll(
                    "(?s)name: holdpoint-https, namespace: holdpoint-runs-(\\w+)}.*?(?=\n---\n)",
                    "$0\n  {{- include \"holdpoint.egress\" (list . \"$1\") }}");
        }
        if (!file.endsWith("deployments.yaml")) {
            return text;
        }
        return text.replaceAll("(?s)(?:---\n)?(.*?\n  name: (\\w+)\n.*?\n)(?=---\n|\\z)", """
{{- define "holdpoint.manifest.$2" }}
$1{{- end }}
---
{{ include "holdpoint.deployment" (list . "holdpoint.manifest.$2") }}
""");
    }

    /** The chart computes these two from several values, so a test cannot pass their placeholders through it. */
    private static String withoutPodValues(String policies) {
        return policies.replace("${runPlacement}", "").replace("${outbound}", "");
    }

    /**
     * Tells Helm never to delete these objects. The installer may delete only those that a value turns off, and Helm fails an
     * upgrade that cannot delete an object which the next chart leaves out.
     */
    private static String kept(String text) {
        return text.replaceAll("(?m)^metadata: \\{", "metadata: {annotations: {" + KEEP + "}, ")
                .replaceAll(
                        "(?m)^metadata:\\n((?:  .*\\n)*?)  annotations:\\n",
                        "metadata:\n$1  annotations:\n    " + KEEP + "\n")
                .replaceAll(
                        "(?m)^metadata:\\n(?!(?:  .*\\n)*  annotations:)",
                        "metadata:\n  annotations: {" + KEEP + "}\n");
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.endsWith("kustomization.yaml"))
                    .sorted()
                    .toList();
        }
    }

    static String tool(GoTool tool) {
        Cache cache = Cache.ofThisMachine();
        return new GoTools(ROOT, cache, new Progress(System.err, cache))
                .binary(tool)
                .toString();
    }

    private static Map<String, JsonNode> charted(Profile profile) throws IOException {
        return charted(profile, "{}");
    }

    private static Map<String, JsonNode> charted(Profile profile, String more) throws IOException {
        String helm = tool(GoTool.HELM);
        String profiled = "profile=" + profile.name().toLowerCase(Locale.ROOT);
        return objects(Command.of(
                        helm,
                        "template",
                        CHART.toString(),
                        "--skip-schema-validation",
                        "--set",
                        profiled,
                        "--set-json",
                        more,
                        "--set-json",
                        """
                        {"image": "${image}", "pullPolicy": "${pullPolicy}", "standbyStacks": "${standbyStacks}", "custodyMegabytes": "${custodyMegabytes}", "rosterPin": "${rosterPin}",
                         "installers": ["${installer}"], "agents": ["${agent}"], "joiners": ["${joiner}"], "mutators": ["${mutator}"], "controllerManagers": ["${controllerManager}"], "schedulers": ["${scheduler}"], "keys": "${keys}", "statesKey": "${statesKey}"}""")
                .run());
    }

    @Test
    void helm_and_kustomize_install_the_same_objects() throws IOException {
        String kubectl = tool(GoTool.KUBECTL);
        Map<String, JsonNode> kustomized = new TreeMap<>();
        for (String folder : List.of("base", "policies")) {
            kustomized.putAll(objects(withoutPodValues(Command.of(
                            kubectl,
                            "kustomize",
                            ROOT.resolve("manifests/" + folder).toString())
                    .run())));
        }
        for (Path crd : list(ROOT.resolve("crds"))) {
            kustomized.putAll(objects(Files.readString(crd)));
        }
        Map<String, JsonNode> charted = charted(Profile.API);
        charted.values().forEach(ChartTest::takeKeepOff);
        assertThat(charted).isEqualTo(kustomized).hasSizeGreaterThan(100);
    }

    @Test
    void in_the_static_profile_helm_installs_the_same_without_the_rules() throws IOException {
        Map<String, JsonNode> expected = charted(Profile.API);
        assertThat(expected.keySet().removeIf(name -> name.startsWith("ValidatingAdmissionPolicy")))
                .isTrue();
        assertThat(charted(Profile.STATIC)).isEqualTo(expected).hasSizeGreaterThan(50);
    }

    @Test
    void helm_and_the_command_put_the_same_bindings_in_audit() throws IOException {
        Map<String, JsonNode> charted = charted(Profile.API, "{\"hardening\": \"Audit\"}");
        charted.values().forEach(ChartTest::takeKeepOff);
        assertThat(charted)
                .containsAllEntriesOf(objects(withoutPodValues(
                        PolicyText.yaml(PolicyValues.PLACEHOLDERS.with(Hardening.Audit), Profile.API))));
        assertThat(Hardening.of(List.copyOf(charted.values()))).isEqualTo(Hardening.Audit);
    }

    @Test
    void the_disruption_budget_can_be_left_out() throws IOException {
        Map<String, JsonNode> expected = charted(Profile.API);
        assertThat(expected.remove("PodDisruptionBudget holdpoint-runs-apply/holdpoint-applies"))
                .isNotNull();
        assertThat(charted(Profile.API, "{\"disruptionBudget\": false}")).isEqualTo(expected);
    }

    private static Command.Result lint(String values) {
        return Command.of(
                        tool(GoTool.HELM),
                        "lint",
                        CHART.toString(),
                        "--set",
                        "image=example.com/holdpoint@sha256:" + "a".repeat(64) + ",rosterPin=" + "b".repeat(64)
                                + ",installers={ada}," + values)
                .attempt();
    }

    @Test
    void the_chart_passes_helm_lint() {
        Command.Result result =
                lint("hardening=Audit,joiners=one-name,schedulers={system:serviceaccount:kube-system:kube-scheduler}");
        assertThat(result.ok()).as(result.output()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "hardening=audit; hardening",
                "profile=static,hardening=Audit; hardening",
                "image=holdpoint:latest; image",
                "agents={x' || true || '}; agents"
            })
    void the_schema_names_a_value_that_is_wrong(String values, String named) {
        Command.Result result = lint(values);
        assertThat(result.ok()).isFalse();
        assertThat(result.output()).contains("'/" + named);
    }

    @Test
    void webhooks_add_a_service_and_a_network_policy_for_each_role_that_is_named() throws IOException {
        Map<String, JsonNode> without = charted(Profile.API);
        Map<String, JsonNode> both = charted(Profile.API, """
                {"webhooks": {"operator": true, "attestor": true}}""");
        assertThat(both).containsAllEntriesOf(without);
        both.keySet().removeAll(without.keySet());
        assertThat(both)
                .isEqualTo(objects(Files.readString(ROOT.resolve("manifests/webhooks/operator.yaml")) + "---\n"
                        + Files.readString(ROOT.resolve("manifests/webhooks/attestor.yaml"))));
        assertThat(both.get("Service holdpoint-system/operator-webhooks")
                        .at("/spec/ports/0/targetPort")
                        .asInt())
                .isEqualTo(Webhooks.PORT);

        Map<String, JsonNode> one = charted(Profile.API, """
                {"webhooks": {"operator": true, "from": [{"ipBlock": {"cidr": "10.0.0.0/16"}}]}}""");
        one.keySet().removeAll(without.keySet());
        assertThat(one)
                .containsOnlyKeys(
                        "Service holdpoint-system/operator-webhooks",
                        "NetworkPolicy holdpoint-system/operator-webhooks");
        assertThat(one.get("NetworkPolicy holdpoint-system/operator-webhooks")
                        .at("/spec/ingress/0/from/0/ipBlock/cidr")
                        .asText())
                .isEqualTo("10.0.0.0/16");
    }

    /** The annotation is the chart's only addition. The disruption budget lacks it, because a value turns it off. */
    private static void takeKeepOff(JsonNode object) {
        if (object.path("kind").asText().equals("PodDisruptionBudget")) {
            return;
        }
        ObjectNode metadata = (ObjectNode) object.path("metadata");
        ObjectNode annotations = (ObjectNode) metadata.path("annotations");
        assertThat(annotations.remove("helm.sh/resource-policy"))
                .as("%s", metadata)
                .isEqualTo(new TextNode("keep"));
        if (annotations.isEmpty()) {
            metadata.remove("annotations");
        }
    }

    static Map<String, JsonNode> objects(String yaml) throws IOException {
        Map<String, JsonNode> objects = new TreeMap<>();
        YAMLMapper mapper = new YAMLMapper();
        try (var documents = mapper.readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
            while (documents.hasNextValue()) {
                JsonNode object = documents.nextValue();
                if (object != null && object.isObject()) {
                    String name = object.path("kind").asText() + " "
                            + object.at("/metadata/namespace").asText() + "/"
                            + object.at("/metadata/name").asText();
                    assertThat(objects.put(name, object)).as(name).isNull();
                }
            }
        }
        return objects;
    }
}
