package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.agent.AgentCommand;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.testing.Processes;
import io.fabric8.kubernetes.api.model.AuthInfoBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code agent kubeconfig --login}, with a plugin that returns a client certificate. */
@ExtendWith(ClusterExtension.class)
class AgentLoginTest {
    private static final ClientIdentity LOGIN = ClientIdentity.of(AgentNames.LOGIN + "claude");

    @TempDir
    private Path folder;

    private TestCluster test;
    private Path written;

    @BeforeEach
    void anAgent(TestCluster test) {
        this.test = test;
        Cast.of(test);
        written = folder.resolve("agent.kubeconfig");
    }

    private static String pem(String data, String file) throws IOException {
        return data == null
                ? Files.readString(Path.of(file))
                : new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
    }

    private Cli setUp(ClientIdentity caller, ClientIdentity login) throws IOException {
        String version = "client.authentication.k8s.io/v1beta1";
        Config own = test.as(login).getConfiguration();
        Path answer = Files.writeString(
                folder.resolve("answer"),
                Serialization.asJson(Map.of(
                        "apiVersion",
                        version,
                        "kind",
                        "ExecCredential",
                        "status",
                        Map.of(
                                "clientCertificateData",
                                pem(own.getClientCertData(), own.getClientCertFile()),
                                "clientKeyData",
                                pem(own.getClientKeyData(), own.getClientKeyFile())))));
        var config = KubeConfigUtils.parseConfigFromString(
                Files.readString(test.cluster().kubeconfig(login)));
        config.getUsers()
                .getFirst()
                .setUser(new AuthInfoBuilder()
                        .withNewExec()
                        .withApiVersion(version)
                        .withCommand("cat")
                        .withArgs(answer.toString())
                        .endExec()
                        .build());
        return Cli.run(
                new AgentCommand(),
                "kubeconfig",
                "claude",
                "--login=" + Files.writeString(folder.resolve("login"), Serialization.asYaml(config)),
                "--kubeconfig=" + test.cluster().kubeconfig(caller),
                "--out=" + written);
    }

    @Test
    void the_login_acts_as_its_own_agent_and_no_other() throws IOException {
        Cli result = setUp(Release.INSTALLER, LOGIN);
        assertThat(result.exit()).as(result.output()).isZero();

        assertThat(Processes.must(folder, test.kubectl().toString(), "--kubeconfig=" + written, "auth", "whoami"))
                .contains(Cast.AGENT, "system:serviceaccounts:holdpoint-agents");
        try (KubernetesClient agent = ClusterOptions.of(written).client()) {
            Attempt.of(() -> agent.resource(ChangeObjects.of("by-login", Cast.AGENT, "shop"))
                            .dryRun()
                            .create())
                    .mustPass();
        }
        Files.writeString(written, Files.readString(written).replace(Cast.AGENT, AgentNames.ACCOUNT + "other"));
        try (KubernetesClient other = ClusterOptions.of(written).client()) {
            assertThatThrownBy(() -> other.resources(InfrastructureStack.class).list())
                    .hasMessageContaining("cannot impersonate");
        }
    }

    @Test
    void only_an_installer_sets_it_up_and_not_with_their_own_login() throws IOException {
        assertThat(setUp(ClientIdentity.of("mallory"), LOGIN).output()).contains("holdpoint/N2");
        assertThat(setUp(Release.INSTALLER, Release.INSTALLER).output()).contains("an identity for this agent alone");
        assertThat(written).doesNotExist();
    }

    @Test
    void a_login_with_too_many_permissions_is_confined_like_an_agent() {
        String namespace = test.freshNamespace();
        KubernetesClient login = test.as(ClientIdentity.of(AgentNames.LOGIN + "admin", "system:masters"));

        Attempt.of(() -> login.namespaces().withName(namespace).dryRun().delete())
                .mustBeDeniedBy("holdpoint-a1");
    }
}
