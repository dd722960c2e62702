package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.app.main.Holdpoint;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.ports.run.RunLabels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code logs} and {@code doctor --stack} with real pods, under the admission policies. */
@AtThePlace
final class OnCallOnClusterTest {
    @Test
    void logs_outlive_their_pods_and_an_agent_gets_the_redacted_view(TestInstallation place, @TempDir Path folder) {
        place.first();
        place.ask(Asks.resource("logged"));
        place.await("logged", Phase.AwaitingApproval);
        place.approve("logged");
        place.await("logged", Phase.Applied);
        place.awaitCleanEnd("logged");
        Path agent = folder.resolve("agent.kubeconfig");
        holdpoint(
                place.cluster().kubeconfig(Release.INSTALLER),
                "agent",
                "kubeconfig",
                "claude",
                "--out",
                agent.toString());

        assertThat(holdpoint(place.cluster().adminKubeconfig(), "logs", "logged", "-f"))
                .containsSubsequence(
                        "==> Plan, round",
                        "terraform_data.logged: Plan to create",
                        "==> Apply, round",
                        "terraform_data.logged: Creation complete",
                        "Status: Applied");
        assertThat(holdpoint(agent, "logs", "logged"))
                .contains("terraform_data.logged: create done")
                .doesNotContain("Creation complete");
    }

    @Test
    void the_installer_checks_a_stack_without_a_change(TestInstallation place) {
        // This cluster enforces no NetworkPolicy, which fails the check because its policy pins the release.
        String report = holdpoint(
                6, place.cluster().kubeconfig(Release.INSTALLER), "doctor", "--stack", TestInstallation.STACK);

        assertThat(report)
                .contains(
                        "DNS: the resolver",
                        "ok   forge:",
                        "ok   registry:",
                        "cloud:",
                        "NetworkPolicies are not enforced",
                        "Nothing is broken");
        assertThat(place.admin().batch().v1().jobs().inAnyNamespace().list().getItems())
                .noneMatch(job ->
                        "doctor/shop".equals(job.getMetadata().getAnnotations().get(RunLabels.CHANGE)));
    }

    private static String holdpoint(Path kubeconfig, String... words) {
        return holdpoint(0, kubeconfig, words);
    }

    private static String holdpoint(int exit, Path kubeconfig, String... words) {
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Holdpoint.class.getName()));
        line.addAll(List.of(words));
        line.addAll(List.of("--kubeconfig", kubeconfig.toString()));
        Command.Result result = Command.of(line).within(Duration.ofMinutes(8)).attempt();
        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
        return result.output();
    }
}
