package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.install.Home;
import dev.holdpoint.cli.settings.SettingsInput;
import java.io.IOException;
import java.io.PrintWriter;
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
import picocli.CommandLine.Model.CommandSpec;

class StarterValuesTest {
    private static final String IMAGE = "example.com/holdpoint@sha256:" + "0".repeat(64);
    private static final ClusterFacts GARDENER = new ClusterFacts(
            Optional.empty(),
            Optional.empty(),
            "ada",
            Map.of("schedulers", List.of("found")),
            Optional.of(24),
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

    private ObjectNode values(String... flags) {
        InitOptions options = CommandLine.populateCommand(new InitOptions(), flags);
        InitContext context = new InitContext(
                options,
                Map.of(),
                new SettingsInput(new CommandLine(CommandSpec.create()).getCommandSpec()),
                new PrintWriter(new StringWriter()),
                Optional.empty());
        return new StarterValues(context, Optional.of(new Home(home))).values(GARDENER);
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
                        "statesKey=abc",
                        "init computes")
                .forEach((pair, message) ->
                        assertThatThrownBy(() -> values("--set", pair)).as(pair).hasMessageContaining(message));
    }
}
