package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.kubernetes.storage.StateClient;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The names that {@code holdpoint init} finds in a real cluster, and whether the API server accepts what it writes. */
@ExtendWith(ClusterExtension.class)
class InitOnClusterTest {
    @Test
    void it_finds_the_callers_name_and_writes_objects_that_the_api_server_accepts(
            TestCluster cluster, @TempDir Path temp) throws Exception {
        var kubeadm = cluster.admin()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .withName("kubeadm-config")
                        .endMetadata()
                        .build());
        try (GitLabRepository gitlab = GitLabRepository.premium(Files.createDirectory(temp.resolve("forge")))) {
            kubeadm.create();
            InitWorkstation pc = new InitWorkstation(Files.createDirectory(temp.resolve("home")));
            gitlab.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
            pc.push(
                    gitlab.gitUrl(),
                    gitlab.token("ada"),
                    gitlab.caFile(),
                    Map.of("init-dev/main.tf", "resource \"aws_s3_bucket\" \"logs\" {}\n"));
            pc.environment.putAll(Map.of(
                    "HOLDPOINT_TOKEN", gitlab.token("operator"), "HOLDPOINT_READER_TOKEN", gitlab.token("mallory")));
            List<String> flags = List.of(
                    "--repo", gitlab.gitUrl(), "--ca-file", gitlab.caFile().toString(), "--approver", "ada");

            pc.clusterFlags = List.of(
                    "--kubeconfig",
                    cluster.cluster()
                            .kubeconfig(new ClientIdentity("newcomer", List.of()))
                            .toString());
            assertThat(pc.run(flags.toArray(String[]::new)).output())
                    .containsPattern("Installer +newcomer")
                    .contains("Check controllerManagers and schedulers in values.yaml yourself");

            pc.clusterFlags = List.of(
                    "--kubeconfig",
                    cluster.cluster().adminKubeconfig().toString(),
                    "--installer",
                    Release.INSTALLER.user(),
                    "--yes");
            Cli run = pc.run(flags.toArray(String[]::new));

            assertThat(run.exit()).as(run.output()).isZero();
            String caller = new StateClient(cluster.admin()).user();
            assertThat(pc.values().at("/installers/0").asText()).isEqualTo(Release.INSTALLER.user());
            assertThat(pc.values().at("/joiners/0").asText()).isEqualTo("kubernetes-admin");
            assertThat(InitWorkstation.spec(pc.folder.roster())
                            .at("/people/0/accounts/0")
                            .asText())
                    .isEqualTo(caller);
            assertThat(pc.stack("init-dev").at("/requesters/1").asText()).isEqualTo(caller);
            Kubectl installer = new Kubectl(cluster.kubectl(), cluster.cluster().kubeconfig(Release.INSTALLER));
            assertThat(installer
                            .run(
                                    "apply",
                                    "--server-side",
                                    "--force-conflicts",
                                    "--dry-run=server",
                                    "-R",
                                    "-f",
                                    pc.folder.settings().toString(),
                                    "-f",
                                    pc.folder.agents().toString())
                            .lines())
                    .hasSize(9);
        } finally {
            kubeadm.delete();
        }
    }
}
