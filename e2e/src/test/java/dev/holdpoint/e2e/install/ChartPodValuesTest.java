package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.policy.PodValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.OutboundSettings;
import dev.holdpoint.reconcile.watch.PollPace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Helm makes of the values in docs/install/cluster-settings.md. */
class ChartPodValuesTest {
    static final String IMAGE = "localhost/holdpoint@sha256:" + "1".repeat(64);

    /** The certificates are not valid ones; the chart does not parse them. */
    static final String VALUES = """
            nodeSelector: {pool: system}
            tolerations: [{key: dedicated, operator: Exists}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: Exists}]}]
            priorityClassName: platform
            imagePullSecrets: [{name: registry}]
            podLabels: {team: platform, app.kubernetes.io/name: other}
            podAnnotations: {owner: platform}
            resources:
              operator: {limits: {memory: 1Gi}}
              providerCache: {requests: {cpu: 1}}
            runs:
              nodeSelector: {pool: runs, kubernetes.io/arch: amd64}
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchExpressions: [{key: zone, operator: In, values: [a, b]}, {key: spot, operator: DoesNotExist}]
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 10, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}
              tolerations: [{key: runs, operator: Equal, value: "true", effect: NoSchedule}]
              priorityClassName: platform
              podAnnotations: {note: "costs $(POD_IP)"}
              resources: {requests: {cpu: 0.5}, limits: {memory: 2Gi}}
              egress: [{ports: [{protocol: TCP, port: 22}]}]
            proxy: {url: "http://proxy.example.com:3128/", noProxy: ["*.corp.example, 10.0.0.0/8", git.example.com]}
            autopilot: true
            extraCAs: |
              # Corporate root
              -----BEGIN CERTIFICATE-----
              AAAA
              BBBB
              -----END CERTIFICATE-----
              -----BEGIN PRIVATE KEY-----
              SECRETSECRET
              -----END PRIVATE KEY-----
              -----BEGIN CERTIFICATE-----
              CCC=
              -----END CERTIFICATE-----
            """;

    private static final YAMLMapper YAML = new YAMLMapper();

    @TempDir
    private Path folder;

    private Command helm(String values, String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                ChartTest.tool(GoTool.HELM),
                "template",
                ChartTest.CHART.toString(),
                "--set",
                "image=" + IMAGE + ",rosterPin=" + "b".repeat(64) + ",installers={ada}",
                "-f",
                Files.writeString(folder.resolve("values.yaml"), values).toString()));
        words.addAll(List.of(more));
        return Command.of(words);
    }

    private Map<String, JsonNode> charted(String values, String... more) throws IOException {
        return ChartTest.objects(helm(values, more).run());
    }

    private static JsonNode pod(Map<String, JsonNode> objects, String role) {
        return objects.get("Deployment holdpoint-system/" + role).at("/spec/template");
    }

    /** As the container sees it. */
    static Map<String, String> environment(JsonNode container) {
        return container
                .path("env")
                .valueStream()
                .collect(Collectors.toMap(
                        one -> one.path("name").asText(),
                        one -> one.path("value").asText().replace("$$", "$")));
    }

    private static JsonNode egress(Map<String, JsonNode> objects, String kind) {
        return objects.get("NetworkPolicy holdpoint-runs-" + kind + "/holdpoint-https")
                .at("/spec/egress");
    }

    @Test
    void the_deployments_take_the_usual_values() throws IOException {
        Map<String, JsonNode> objects = charted(VALUES);
        JsonNode values = YAML.readTree(VALUES);

        for (String role : List.of("operator", "attestor", "canary", "retention")) {
            JsonNode pod = pod(objects, role);
            for (String field : List.of(
                    "/nodeSelector",
                    "/tolerations",
                    "/priorityClassName",
                    "/imagePullSecrets",
                    "/affinity/nodeAffinity")) {
                assertThat(pod.at("/spec" + field)).as(role + field).isEqualTo(values.at(field));
            }
            assertThat(pod.at("/metadata/labels/team").asText()).isEqualTo("platform");
            assertThat(pod.at("/metadata/labels/app.kubernetes.io~1name").asText())
                    .isEqualTo(role);
            assertThat(pod.at("/metadata/annotations/owner").asText()).isEqualTo("platform");
        }
        JsonNode operator = pod(objects, "operator");
        assertThat(operator.at("/spec/affinity/podAntiAffinity")).isNotEmpty();
        assertThat(operator.at("/spec/containers/0/resources/limits/memory").asText())
                .isEqualTo("1Gi");
        assertThat(operator.at("/spec/containers/0/resources/requests/cpu").asText())
                .isEqualTo("50m");
        assertThat(operator.at("/spec/containers/1/resources/requests/cpu").asText())
                .isEqualTo("1");
        assertThat(operator.at("/spec/containers/1/resources/requests/ephemeral-storage")
                        .asText())
                .isEqualTo("8Gi");
    }

    @Test
    void the_roles_read_the_poll_interval() throws IOException {
        Map<String, JsonNode> objects = charted("polling: {seconds: 5, idleSeconds: 60}");

        for (String role : List.of("operator", "attestor")) {
            Map<String, String> environment = environment(pod(objects, role).at("/spec/containers/0"));
            assertThat(new PollPace(environment, () -> false, Clock.systemUTC()).interval())
                    .hasSeconds(5);
            assertThat(environment)
                    .containsEntry("HOLDPOINT_POLL_IDLE_SECONDS", "60")
                    .doesNotContainKey("HOLDPOINT_POLL_WEBHOOK_SECONDS");
        }
    }

    @Test
    void the_roles_read_the_proxy_the_authorities_and_the_settings_of_runs() throws IOException {
        Map<String, JsonNode> objects = charted(VALUES);

        for (String role : List.of("operator", "attestor")) {
            JsonNode containers = pod(objects, role).at("/spec/containers");
            assertThat(containers)
                    .allSatisfy(container -> assertThat(OutboundSettings.of(environment(container)))
                            .isEqualTo(new OutboundSettings(
                                    "http://proxy.example.com:3128",
                                    List.of(".corp.example", "10.0.0.0/8", "git.example.com"),
                                    List.of("AAAABBBB", "CCC="))));
            JsonNode runs = YAML.readTree(
                    Installation.of(environment(containers.get(0))).runPods());
            assertThat(runs.path("affinity")).isEqualTo(YAML.readTree(VALUES).at("/runs/affinity"));
            assertThat(runs.at("/imagePullSecrets/0/name").asText()).isEqualTo("registry");
            assertThat(containers.toString()).contains("costs $$(POD_IP)");
        }
        assertThat(objects.toString()).doesNotContain("SECRETSECRET");
    }

    @Test
    void the_policies_pin_what_the_policies_command_pins_and_the_canary_accepts_them() throws IOException {
        List<JsonNode> objects = List.copyOf(charted(VALUES).values());
        PodValues pinned = PodValues.of(YAML.readTree(VALUES));

        assertThat(RuleText.problems(objects, Profile.API)).isEmpty();
        assertThat(RuleText.chosen(objects, Profile.API))
                .containsEntry("runPlacement", "'" + String.join("', '", pinned.runPlacement()) + "'")
                .containsEntry("outbound", "'" + String.join("', '", pinned.outbound()) + "'");
        assertThat(pinned.runPlacement()).hasSize(5);
        assertThat(pinned.outbound()).hasSize(3);
    }

    @Test
    void a_bundle_that_windows_saved_is_the_same_bundle() throws IOException {
        String pem = YAML.readTree(VALUES).path("extraCAs").asText();
        Path file = Files.writeString(folder.resolve("ca.pem"), "\uFEFF" + pem.replace("\n", "\r\n"));

        assertThat(charted(VALUES, "--set-file", "extraCAs=" + file)).isEqualTo(charted(VALUES));
    }

    @Test
    void runs_may_reach_the_proxy_and_what_the_values_add() throws IOException {
        Map<String, JsonNode> named = charted(VALUES);
        for (String kind : List.of("plan", "apply")) {
            assertThat(egress(named, kind).findValuesAsText("port"))
                    .containsExactly("443", "6443", "53", "53", "22", "3128");
        }
        assertThat(egress(named, "plan").get(3).findValues("namespaceSelector")).isEmpty();
        assertThat(egress(charted("proxy: {url: 'http://squid.egress.svc:3128'}"), "plan")
                        .at("/2/to"))
                .isEqualTo(
                        YAML.readTree("[{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: egress}}}]"));
        assertThat(egress(charted("proxy: {url: 'http://10.1.2.3:8080'}"), "plan")
                        .get(2))
                .isEqualTo(
                        YAML.readTree("{to: [{ipBlock: {cidr: 10.1.2.3/32}}], ports: [{protocol: TCP, port: 8080}]}"));
    }

    /** Cilium's CIDR rules do not match nodes or the API server; a rule without destinations matches everything. */
    @ParameterizedTest
    @CsvSource({
        "auto, cilium.io/v2, true",
        "null, cilium.io/v2, true",
        "auto, other.io/v1, false",
        "true, other.io/v1, true",
        "false, cilium.io/v2, false"
    })
    void under_cilium_runs_get_rules_that_match_dns_and_the_api_server(String value, String api, boolean expected)
            throws IOException {
        Map<String, JsonNode> objects = charted("cilium: " + value, "--api-versions", api);
        JsonNode rule = YAML.readTree("ports: [{protocol: TCP, port: 443}, {protocol: TCP, port: 6443}]");

        assertThat(egress(objects, "apply").valueStream().anyMatch(rule::equals))
                .isEqualTo(expected);
        assertThat(egress(objects, "plan")).doesNotContain(rule);

        JsonNode dns = YAML.readTree("ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]");
        for (String kind : List.of("plan", "apply")) {
            assertThat(egress(objects, kind).valueStream().anyMatch(dns::equals))
                    .as(kind)
                    .isEqualTo(expected);
        }
    }

    /** One of the resolvers shares its address with the metadata service. */
    @Test
    void runs_reach_link_local_addresses_only_for_dns() throws IOException {
        Map<String, JsonNode> objects = charted("{}");
        for (String kind : List.of("plan", "apply")) {
            assertThat(egress(objects, kind)
                            .valueStream()
                            .filter(rule -> rule.findValuesAsText("cidr").stream()
                                    .anyMatch(cidr -> cidr.startsWith("169.254."))))
                    .singleElement()
                    .satisfies(rule -> {
                        assertThat(rule.findValuesAsText("cidr"))
                                .containsExactly("169.254.20.10/32", "169.254.169.254/32", "169.254.10.11/32");
                        assertThat(rule.findValuesAsText("port")).containsExactly("53", "53");
                        assertThat(rule.findValuesAsText("protocol")).containsExactly("UDP", "TCP");
                    });
        }
    }

    @Test
    void the_roles_opt_out_of_injection_whatever_the_values_say() throws IOException {
        Map<String, JsonNode> objects = charted("""
                podLabels: {admission.datadoghq.com/enabled: "true"}
                podAnnotations: {linkerd.io/inject: enabled}
                """);
        for (String role : List.of("operator", "attestor", "canary", "retention")) {
            JsonNode metadata = pod(objects, role).path("metadata");
            for (String label : List.of("admission.datadoghq.com/enabled", "sidecar.istio.io/inject")) {
                assertThat(metadata.path("labels").path(label).textValue())
                        .as(role + " " + label)
                        .isEqualTo("false");
            }
            JsonNode annotations = metadata.path("annotations");
            assertThat(annotations.path("linkerd.io/inject").textValue()).isEqualTo("disabled");
            for (String language : List.of("dotnet", "java", "nodejs", "python")) {
                assertThat(annotations
                                .path("instrumentation.opentelemetry.io/inject-" + language)
                                .textValue())
                        .as(role + " " + language)
                        .isEqualTo("false");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "proxy: {url: 'http://ada:hunter2@proxy:3128'}; without a user name or password",
                "proxy: {url: 'http://proxy:3128', noProxy: ['*']}; is not a host, a domain or a network",
                "extraCAs: ca.pem; contains no PEM certificate",
                "runs: {nodeselector: {a: b}}; nodeselector",
                "runs: {nodeSelector: {a: \"x'] || true\"}}; /runs/nodeSelector/a",
                "runs: {affinity: {podAffinity: {}}}; podAffinity",
                "runs: {podLabels: {holdpoint.dev/stack: shop}}; holdpoint.dev/stack",
                "runs: {resources: {limits: {memory: 2GB}}}; /runs/resources/limits/memory",
                "runs: {podLabels: {team: Platform Team}}; /runs/podLabels/team",
                "runs: {podLabels: {job-name: mine}}; job-name",
                "custodyMegabytes: '10'; write a number from 20 to 999999",
                "finishedChangeDays: '7'; write a number from 30 to 3650, or 0",
                "resources: {canary: {requests: {cpu: 1}, limits: {cpu: 900m}}}; resources.canary.requests.cpu (1) is above",
                "runs: {resources: {requests: {memory: 2Gi}, limits: {memory: 2G}}}; runs.resources.requests.memory (2Gi) is above",
            })
    void a_wrong_value_is_named(String values, String named) throws IOException {
        Command.Result result = helm(values).attempt();

        assertThat(result.ok()).isFalse();
        assertThat(result.output()).contains(named).doesNotContain("hunter2");
    }
}
