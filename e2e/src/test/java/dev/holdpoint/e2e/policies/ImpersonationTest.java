package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** No rule sees who speaks in another's name; the search that docs/operate/monitoring.md gives for the audit log does. */
@ExtendWith(ClusterExtension.class)
class ImpersonationTest {
    private static final String SEARCH = "grep -E ";

    /** Users, and the groups that they say they are in. */
    private static final String[][] BELIEVED = {
        {"system:serviceaccount:holdpoint-system:attestor", "system:serviceaccounts"},
        {"hedy", "holdpoint-breakglass"},
        // Asks for the tokens of Holdpoint's pods.
        {"system:node:a", "system:nodes"},
        {"system:kube-controller-manager", "system:authenticated"},
        {"system:serviceaccount:kube-system:generic-garbage-collector", "system:serviceaccounts"},
        {"hedy", "system:masters"},
        {Release.INSTALLER.user(), "system:authenticated"},
    };

    @Test
    void the_documented_search_finds_who_speaks_as_somebody_whom_the_rules_believe(TestCluster test) {
        List<String> before = found(test);

        ask(test, "somebody", "nobodies");
        assertThat(found(test)).as("impersonation of others").hasSameSizeAs(before);

        int known = before.size();
        for (String[] one : BELIEVED) {
            ask(test, one[0], one[1]);
            awaitMore(test, known++);
        }
        assertThat(found(test)).last().asString().contains("\"username\":\"mallory\"");
    }

    private static void awaitMore(TestCluster test, int than) {
        Wait.until(
                "the search finds more than " + than,
                Duration.ofSeconds(10),
                () -> found(test).size() > than);
    }

    private static void ask(TestCluster test, String as, String group) {
        Cast.of(test).mallory();
        Config own = test.as(ClientIdentity.of("mallory")).getConfiguration();
        Config other = new ConfigBuilder(own)
                .withImpersonateUsername(as)
                .withImpersonateGroups(group)
                .build();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(other).build()) {
            Attempt.of(() -> client.pods().inNamespace("default").list()).passed();
        }
    }

    /** Runs the very line of the page. */
    private static List<String> found(TestCluster test) {
        Path page = test.root().resolve("docs/operate/monitoring.md");
        String line = TextFile.readIfThere(page)
                .orElseThrow()
                .lines()
                .filter(it -> it.startsWith(SEARCH))
                .findFirst()
                .orElseThrow();
        String command = line.replace(
                        "/var/log/kubernetes/audit.log", test.auditLog().toString())
                .replace("INSTALLER", Release.INSTALLER.user());
        return Command.of("sh", "-c", command + " || true").run().lines().toList();
    }
}
