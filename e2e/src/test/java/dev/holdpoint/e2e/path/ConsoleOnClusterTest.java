package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.Phase;
import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.Daemons;
import dev.holdpoint.e2e.cluster.GoTool;
import dev.holdpoint.e2e.cluster.GoTools;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.cluster.TextFile;
import dev.holdpoint.e2e.install.Kubectl;
import dev.holdpoint.e2e.install.LocalInstallation;
import dev.holdpoint.e2e.install.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart's console under the admission policies, reached as docs/operate/console.md says. */
class ConsoleOnClusterTest {
    private static final String NAMESPACE = "--namespace=holdpoint-console";
    private static final Pattern FORWARDING = Pattern.compile("Forwarding from (127.0.0.1:\\d+) ");

    @Test
    void the_deployment_shows_reviews_and_the_ledger_through_a_port_forward(@TempDir Path folder) {
        assumeTrue(
                InstalledCluster.trouble().isEmpty(),
                () -> InstalledCluster.trouble().orElseThrow());
        Daemons daemons = new Daemons(folder);
        try (TestInstallation place = TestInstallation.on(InstalledCluster.start("settings"))) {
            Path kubectl = place.installed().cluster().kubectl();
            Kubectl admin = new Kubectl(kubectl, place.cluster().adminKubeconfig());
            try {
                install(place, admin, new Kubectl(kubectl, place.cluster().kubeconfig(Release.INSTALLER)));
                daemons.start(
                        "forward",
                        List.of(
                                kubectl.toString(),
                                "--kubeconfig=" + place.cluster().adminKubeconfig(),
                                "port-forward",
                                NAMESPACE,
                                "deployment/console",
                                ":8090"),
                        Map.of());
                TestInstallation.until(
                        () -> "kubectl forwards", () -> !address(daemons).isEmpty());
                follow(place, "http://" + address(daemons));
                assertThat(admin.run(
                                "auth",
                                "can-i",
                                "--list",
                                NAMESPACE,
                                "--as=system:serviceaccount:holdpoint-console:console"))
                        .contains("infrastructurechanges")
                        .doesNotContain("secrets");
            } finally {
                daemons.stop("forward", Duration.ZERO);
                System.out.println(admin.run("get", "pods,events", NAMESPACE));
                System.out.println(TextFile.readIfThere(daemons.log("forward")).orElse(""));
                System.out.println(
                        admin.run("logs", NAMESPACE, "--selector=app.kubernetes.io/name=console", "--tail=60"));
            }
        }
    }

    private static void follow(TestInstallation place, String console) {
        String change = "/changes/" + TestInstallation.AGENTS + "/shown";
        shows(console + "/ledger", "Links and signatures verified");
        place.first();
        place.ask(Asks.resource("shown"));
        shows(console + "/changes", change);
        shows(console + "/stacks", "/stacks/" + TestInstallation.STACK);
        place.await("shown", Phase.AwaitingApproval);
        shows(console + "/", "Waiting (1)");
        shows(console + change, "<strong>Plan: ");
    }

    private static void shows(String url, String text) {
        if (!TestInstallation.becomes(Duration.ofMinutes(1), () -> page(url).contains(text))) {
            assertThat(page(url)).contains(text);
        }
    }

    private static String page(String url) {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String address(Daemons daemons) {
        return FORWARDING
                .matcher(TextFile.readIfThere(daemons.log("forward")).orElse(""))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
    }

    private static void install(TestInstallation place, Kubectl admin, Kubectl installer) {
        InstalledCluster installed = place.installed();
        String image = admin.run(
                "get", "deployment/canary", "-n", "holdpoint-system", "-o", "jsonpath={..containers[0].image}");
        Path helm = new GoTools(installed.root(), installed.cache(), new Progress(System.err, installed.cache()))
                .binary(GoTool.HELM);
        admin.run("create", "namespace", "holdpoint-console");
        admin.run(
                "create",
                "secret",
                "generic",
                "console-git",
                NAMESPACE,
                "--from-literal=url=" + LocalInstallation.gitUrl(place.cluster()),
                "--from-literal=username=reader",
                "--from-file=password=" + installed.installed().passwords().resolve("reader"));
        installer.applyText(Command.of(
                        helm.toString(),
                        "template",
                        installed.root().resolve("charts/holdpoint").toString(),
                        "--show-only=templates/console.yaml",
                        "--set-string=image=" + image.strip() + ",rosterPin=" + place.rosterPin(),
                        "--set=console.enabled=true,pullPolicy=Never,installers={" + Release.INSTALLER.user() + "}")
                .run());
        installer.run("rollout", "status", "deployment/console", NAMESPACE, "--timeout=3m");
    }
}
