package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.EgressRule;
import dev.holdpoint.cli.folder.Home;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class StarterValuesTest {
    private static final String IMAGE = "example.com/holdpoint@sha256:" + "0".repeat(64);
    private static final ClusterFacts GARDENER = new ClusterFacts(
            Optional.empty(),
            Optional.empty(),
            "ada",
            Map.of("schedulers", List.of("found")),
            Optional.of(24),
            List.of(),
            List.of(),
            List.of());

    @TempDir
    private Path home;

    @BeforeEach
    void a_release() throws IOException {
        Files.writeString(home.resolve("release.properties"), "image=" + IMAGE + "\n");
        Files.copy(
                Path.of(System.getProperty("holdpoint.root"), "charts/holdpoint/values.yaml"),
                Files.createDirectories(new Home(home).chart()).resolve("values.yaml"));
    }

    private static ClusterFacts cluster(List<String> architectures, String... resolvers) {
        return new ClusterFacts(
                Optional.empty(),
                Optional.empty(),
                "ada",
                Map.of(),
                Optional.empty(),
                architectures,
                List.of(resolvers),
                List.of());
    }

    private ObjectNode values(String... flags) {
        return values(GARDENER, flags);
    }

    private ObjectNode values(ClusterFacts cluster, String... flags) {
        InitOptions options = CommandLine.populateCommand(new InitOptions(), flags);
        InitContext context = new InitContext(options, Cli.terminal(new StringWriter()));
        return new StarterValues(context, Optional.of(new Home(home))).values(cluster);
    }

    @Test
    void both_selectors_name_the_architecture_of_the_image() throws IOException {
        Files.writeString(home.resolve("release.properties"), "image=" + IMAGE + "\narchitecture=amd64\n");
        ClusterFacts mixed = cluster(List.of("amd64", "arm64"));
        String mirrored = IMAGE.replace("example.com", "mirror.example");
        String other = IMAGE.replace('0', '1');

        ObjectNode values = values(mixed, "--image", mirrored, "--set", "runs.nodeSelector.pool=runs");
        assertThat(values.findValuesAsText(ClusterFacts.ARCHITECTURE)).containsExactly("amd64", "amd64");
        assertThat(values.at("/runs/nodeSelector/pool").asText()).isEqualTo("runs");
        assertThat(StarterValues.mixedNodes(values, mixed)).isEmpty();

        assertThat(values(cluster(List.of("arm64")), "--image", other).findValuesAsText(ClusterFacts.ARCHITECTURE))
                .containsExactly("arm64", "arm64");
        assertThat(StarterValues.mixedNodes(values(mixed, "--image", other), mixed)
                        .orElseThrow())
                .contains("amd64 and arm64", "runs.nodeSelector");
    }

    @Test
    void the_rules_for_dns_and_the_forge_join_the_users_own() throws IOException {
        Path file = Files.writeString(home.resolve("own.yaml"), "runs: {egress: [{ports: [{port: 22}]}]}");
        ObjectNode values = values(cluster(List.of(), "10.100.0.10"), "--values", file.toString());
        EgressRule forge =
                EgressRule.toRepository("https://10.0.0.7:3000/shop/infra.git").orElseThrow();
        StarterValues.allow(values, forge);
        StarterValues.allow(values, forge);

        assertThat(values.at("/runs/egress").findValuesAsText("port")).containsExactly("22", "53", "53", "3000");
        assertThat(values.findValuesAsText("cidr")).containsExactly("10.100.0.10/32", "10.0.0.7/32");
        assertThat(values(
                                cluster(List.of(), "10.100.0.10"),
                                "--values",
                                Files.writeString(file, "runs: null").toString())
                        .findValuesAsText("cidr"))
                .containsExactly("10.100.0.10/32");
    }

    @Test
    void the_image_is_the_releases_and_set_wins_over_files() throws IOException {
        Path file = Files.writeString(
                home.resolve("own.yaml"), "replicas: 2\nwebhooks: {operator: true}\nschedulers: []\n");

        ObjectNode values = values(
                "--set",
                "replicas=1",
                "--values",
                file.toString(),
                "--set",
                "webhooks.attestor=true",
                "--set",
                "joiners={a,b=c}",
                "--set",
                "metrics.dashboard.labels.example\\.com/x=007");

        assertThat(values.toString().replace('"', '\''))
                .isEqualTo(
                        "{'image':'" + IMAGE
                                + "','installers':['ada'],'hardening':'Audit','schedulers':['found'],'concurrentPlans':24,'finishedChangeDays':90,"
                                + "'console':{'enabled':true},'replicas':1,"
                                + "'webhooks':{'operator':true,'attestor':true},'joiners':['a','b=c'],'metrics':{'dashboard':{'labels':{'example.com/x':'007'}}}}");
    }

    @Test
    void a_value_that_would_be_ignored_or_break_the_installation_is_refused() {
        Map.of(
                        "replica=1",
                        "the chart has no value 'replica'",
                        "replicas",
                        "expected one KEY=VALUE",
                        "replicas=1,logLevel=debug",
                        "expected one KEY=VALUE",
                        "joiners[0]=a",
                        "use --values FILE",
                        "image=holdpoint:latest",
                        "by digest",
                        "keys=aws-kms",
                        "docs/security/keys.md",
                        "runs.egress=22",
                        "a list of NetworkPolicy rules",
                        "statesKey=abc",
                        "init computes")
                .forEach((pair, message) ->
                        assertThatThrownBy(() -> values("--set", pair)).as(pair).hasMessageContaining(message));
    }
}
