package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.follow.LogsCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.StatesKey;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The log of a real plan and apply, from the engine to {@code holdpoint logs}. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RunLogTest {
    /** No pattern and no mark of the engine says that this is a secret. */
    private static final String SECRET = "correct horse battery";

    @TempDir
    Path folder;

    @Test
    void a_secret_that_a_provisioner_prints_is_in_the_full_log_and_nowhere_else() throws Exception {
        Path leave = folder.resolve("leave");
        String key = StatesKey.in(folder).toString();
        try (RealEngineShop shop = new RealEngineShop(folder)) {
            shop.ask(RealEngineShop.newFile(
                    """
            resource "terraform_data" "prints" {
              provisioner "local-exec" {
                command = "cat %s; for i in $(seq 1800); do [ -e %s ] && exit 3; sleep 0.1; done"
              }
            }
            """.formatted(Files.writeString(folder.resolve("password"), SECRET + "\n"), leave)));
            RunLogs logs = new KubeRunLogs(shop.world.kube.client(), HybridCipher.toward(StatesKey.publicHalf(folder)));
            String uid = shop.roles.change().getMetadata().getUid();
            shop.output =
                    kind -> (part, text) -> logs.store(new RunLogs.LogId(Shop.STACK, uid, 1, kind, 1), part, text);
            shop.plan();

            Future<Integer> apply = shop.startApply();
            Wait.until(
                    "the running apply's log has the output",
                    Duration.ofMinutes(3),
                    () -> logs(shop, "--key", key).contains(SECRET));
            assertThat(logs(shop)).doesNotContain(SECRET);
            Files.createFile(leave);
            assertThat(apply.get()).isEqualTo(EngineRun.NOTHING);
            shop.settle();

            assertThat(logs(shop, "--key", key))
                    .containsSubsequence(
                            "==> Plan, round 1",
                            "terraform_data.prints: Plan to create",
                            "==> Apply, round 1",
                            "(local-exec): " + SECRET,
                            "Error: local-exec provisioner error",
                            "on more.tf line 2",
                            "Output: " + SECRET,
                            "Status: Failed");
            assertThat(logs(shop))
                    .contains("terraform_data.prints: create failed", "local-exec provisioner error")
                    .doesNotContain(SECRET);
            assertThat(shop.lastPod.log())
                    .contains("state lock acquired", "Apply ended partway")
                    .doesNotContain(SECRET, "Go[");
            assertThat(shop.world.kube.readable())
                    .contains("local-exec provisioner error")
                    .doesNotContain(SECRET);
            assertThat(shop.world.git.atServer("log", "--all", "-p"))
                    .contains("terraform_data.prints")
                    .doesNotContain(SECRET);
            assertThat(shop.world
                            .kube
                            .client()
                            .secrets()
                            .inNamespace(Namespaces.STATE)
                            .withField("type", "holdpoint.dev/log")
                            .list()
                            .getItems())
                    .isNotEmpty()
                    .allMatch(part -> Cipher.isEncrypted(
                            Base64.getDecoder().decode(part.getData().get("bytes"))));
        }
    }

    private String logs(RealEngineShop shop, String... options) {
        try {
            String kubeconfig =
                    StateCli.on(shop.world.kube, folder).kubeconfig().toString();
            Cli said = Cli.run(
                    new LogsCommand(),
                    Stream.concat(Stream.of("agents/change-1", "--kubeconfig", kubeconfig), Stream.of(options))
                            .toArray(String[]::new));
            assertThat(said.exit()).as(said.output()).isZero();
            return said.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
