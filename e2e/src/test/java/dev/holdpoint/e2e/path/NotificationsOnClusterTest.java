package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.notifications.NotificationsCommand;
import dev.holdpoint.devtools.install.LocalInstallation;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/operate/notifications.md: the operator's pod posts through its proxy, and the admission policies let it record that. */
final class NotificationsOnClusterTest {
    private static final String HOST = "hooks.example.test";
    private static final String CHANGE = "fails";
    private static final String FAILS_IN_THE_APPLY = """
            resource "terraform_data" "fails" {
              lifecycle {
                postcondition {
                  condition     = self.id == "another"
                  error_message = "Not the expected id."
                }
              }
            }
            """;

    private final List<JsonNode> messages = new CopyOnWriteArrayList<>();

    @Test
    void a_waiting_plan_and_its_failed_apply_are_each_reported_once(@TempDir Path folder) throws IOException {
        assumeTrue(
                InstalledCluster.trouble().isEmpty(),
                () -> InstalledCluster.trouble().orElseThrow());
        try (TestInstallation place = TestInstallation.on(InstalledCluster.start("settings"))) {
            String git = LocalInstallation.gitHost(place.cluster());
            HttpsServer webhook = webhook(place);
            Map<String, String> routes = Map.of(
                    git, git, HOST + ":443", "127.0.0.1:" + webhook.getAddress().getPort());
            try (TunnelProxy proxy = new TunnelProxy(place.cluster().nodeAddress(), routes)) {
                ClusterSettingsOnClusterTest.install(place, folder, proxy);
                place.first();

                Cli on = Cli.run(
                        new NotificationsCommand(),
                        "on",
                        "--format=json",
                        "--url-file=" + Files.writeString(folder.resolve("url"), "https://" + HOST + "/token\n"),
                        "--kubeconfig=" + place.cluster().adminKubeconfig());
                assertThat(on.exit()).as(on.output()).isZero();

                place.ask(Asks.create(CHANGE, "stacks/shop/fails.tf", FAILS_IN_THE_APPLY, 1));
                place.await(CHANGE, Phase.AwaitingApproval);
                awaitRecorded(place, "approval");
                Crash.role(place, "operator");
                place.approve(CHANGE);
                place.await(CHANGE, Phase.Failed);
                awaitRecorded(place, "failed");
            } finally {
                webhook.stop(0);
            }
            assertThat(messages)
                    .extracting(message -> message.path("event").asText())
                    .containsExactly("test", "approval-needed", "apply-failed");
            assertThat(messages.getLast().at("/items/0/change").asText())
                    .isEqualTo(TestInstallation.AGENTS + "/" + CHANGE);
        }
    }

    private static void awaitRecorded(TestInstallation place, String key) {
        TestInstallation.until(
                () -> "the condition Notified names " + key + ": " + place.told(CHANGE),
                () -> place.status(CHANGE).conditions.stream()
                        .anyMatch(condition -> "Notified".equals(condition.getType())
                                && condition.getMessage().contains(key)));
    }

    private HttpsServer webhook(TestInstallation place) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(
                place.cluster().authority().server("webhook", List.of(HOST)).tls()));
        server.createContext("/token", exchange -> {
            messages.add(new ObjectMapper().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }
}
