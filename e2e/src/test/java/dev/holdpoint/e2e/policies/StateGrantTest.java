package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateGrantCommand;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code state grant}, against the API server's RBAC and the admission policies. */
@ExtendWith(ClusterExtension.class)
class StateGrantTest {
    private static final ClientIdentity NORA = ClientIdentity.of("nora@shop.example");
    private static final ClientIdentity OMAR = new ClientIdentity("omar@shop.example", List.of("on-call"));

    private TestCluster test;

    @BeforeEach
    void aShop(TestCluster test) {
        this.test = test;
        Cast.of(test);
    }

    private Cli grant(ClientIdentity caller, String... arguments) {
        return Cli.run(
                new StateGrantCommand(),
                Stream.concat(Stream.of("--kubeconfig=" + test.cluster().kubeconfig(caller)), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** The requests of a take-in and of {@code state list}. */
    private Attempt work(ClientIdentity person) {
        KubernetesClient client = test.as(person);
        return Attempt.of(() -> {
            StateClient cluster = new StateClient(client);
            cluster.stackState("shop");
            client.resources(InfrastructureStack.class).withName("shop").get();
            client.apps()
                    .deployments()
                    .inNamespace(Namespaces.SYSTEM)
                    .withName("operator")
                    .get();
            client.secrets().inNamespace(Namespaces.STATE).list();
            cluster.change(Namespaces.AGENTS, "take-in");
            cluster.upload("shop", new byte[0], Cipher.NONE);
        });
    }

    @Test
    void the_installer_grants_to_a_user_and_a_group_and_revokes_one_of_them() {
        assertThatThrownBy(() -> new StateClient(test.as(NORA)).stackState("shop"))
                .hasMessageContaining("forbidden");

        for (Cli run : List.of(
                grant(Release.INSTALLER, "nora@shop.example"),
                grant(Release.INSTALLER, "nora@shop.example"),
                grant(Release.INSTALLER, "--group", "on-call"))) {
            assertThat(run.exit()).as(run.output()).isZero();
        }
        work(NORA).mustPass();
        work(OMAR).mustPass();
        assertThatThrownBy(() -> test.as(NORA)
                        .secrets()
                        .inNamespace(Namespaces.SYSTEM)
                        .withName("operator-signing")
                        .get())
                .hasMessageContaining("forbidden");

        assertThat(grant(Release.INSTALLER, "--revoke", "nora@shop.example").output())
                .contains("no longer has");
        assertThat(grant(Release.INSTALLER, "--revoke", "nora@shop.example").output())
                .contains("nothing changed");
        assertThatThrownBy(() -> new StateClient(test.as(NORA)).stackState("shop"))
                .hasMessageContaining("forbidden");
        work(OMAR).mustPass();
        assertThat(grant(Release.INSTALLER, "--revoke", "--group", "on-call").exit())
                .isZero();
    }

    @Test
    void only_an_installer_grants_and_not_to_agents() {
        Cli byOther = grant(ClientIdentity.of("mallory"), "mallory");
        assertThat(byOther.output()).contains("holdpoint/N2");
        assertThat(grant(Release.INSTALLER, Cast.AGENT).exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(grant(Release.INSTALLER, "--group", "system:authenticated").exit())
                .isEqualTo(Exit.BAD_INPUT);
    }
}
