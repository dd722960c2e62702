package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.devtools.git.GitSite;
import dev.holdpoint.devtools.install.LocalInstallation;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A private Git module is downloaded by the roles' pods and applied by a pod that has no credential for it. It has its own cluster, since settings stay. */
final class DownloadedModuleOnClusterTest {
    private static final String CHANGE = "net";

    @Test
    void a_private_module_is_allowed_planned_and_applied(@TempDir Path clone) throws IOException {
        assumeTrue(
                InstalledCluster.trouble().isEmpty(),
                () -> InstalledCluster.trouble().orElseThrow());
        try (TestInstallation place = TestInstallation.on(InstalledCluster.start("modules"))) {
            GitSite site = GitSite.in(place.installed().installed().gitFolder());
            Files.writeString(
                    clone.resolve("main.tf"), "resource \"terraform_data\" \"net\" { input = \"downloaded\" }\n");
            git(clone, "init", "-q");
            git(clone, "add", "main.tf");
            git(clone, "commit", "-q", "-m", "Subnets");
            git(clone, "tag", "v1");
            git(site.repository("net"), "fetch", "-q", clone.toString(), "refs/tags/v1:refs/tags/v1");
            String host = LocalInstallation.gitHost(place.cluster());
            addCredential(place, "https://" + host + "/net", site.user("modules", GitRole.READER));
            place.first();
            allowDownloads(place, host);

            place.ask(Asks.create(
                    CHANGE,
                    "stacks/shop/net.tf",
                    "module \"net\" {\n  source = \"git::https://" + host + "/net.git?ref=v1\"\n}\n",
                    1));
            TestInstallation.until(
                    () -> "the change waits for permission, it is " + place.told(CHANGE),
                    () -> place.status(CHANGE).permission != null);
            assertThat(place.status(CHANGE).permission.capabilities)
                    .extracting(it -> it.rule)
                    .containsExactly("capability-module-source");

            String commit = place.status(CHANGE).permission.commit;
            Path key =
                    DemoPerson.in(place.installed().installed().people(), "ada").key();
            git(
                    place.repository(),
                    "-c",
                    "gpg.format=ssh",
                    "-c",
                    "user.signingkey=" + key,
                    "tag",
                    "-s",
                    "-m",
                    "allow",
                    Voter.branch(CHANGE) + "/allow/" + commit.substring(0, 12) + "/ada",
                    commit);
            place.await(CHANGE, Phase.AwaitingApproval);
            place.approve(CHANGE);
            place.await(CHANGE, Phase.Applied);
            place.awaitEnded(CHANGE);

            assertThat(States.text(place)).contains("module.net", "downloaded");
        }
    }

    private static void git(Path folder, String... words) {
        Command.of(Stream.concat(
                                Stream.of("git", "-c", "user.name=ada", "-c", "user.email=ada@shop.example"),
                                Stream.of(words))
                        .toList())
                .in(folder)
                .run();
    }

    private static void addCredential(TestInstallation place, String prefix, String token) {
        Map<String, String> keys =
                Map.of("net.modules-prefix", prefix, "net.modules-username", "modules", "net.modules-token", token);
        for (String secret : List.of("operator-git", "attestor-git")) {
            place.admin()
                    .secrets()
                    .inNamespace("holdpoint-system")
                    .withName(secret)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            place.admin().getKubernetesSerialization().asJson(Map.of("stringData", keys)));
        }
    }

    private static void allowDownloads(TestInstallation place, String host) throws IOException {
        awaitInForce(place);
        InfrastructureStack stack = place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require();
        StackSpec spec = stack.getSpec();
        spec.version++;
        // The operator may still write the status, so the update names no resource version.
        stack.getMetadata().setResourceVersion(null);
        spec.moduleDownloads = new ModuleDownloads();
        spec.moduleDownloads.hosts = List.of(host);
        spec.moduleDownloads.caBundle =
                Files.readString(place.cluster().authority().certificateFile());
        spec.moduleDownloads.credentials = List.of("net");
        assertThatThrownBy(() -> SignedSettings.put(place, stack, signatures -> spec.signatures = signatures))
                .hasMessageContaining("moduleDownloads needs capabilities");

        spec.capabilities = new CapabilitiesSpec();
        SignedSettings.put(place, stack, signatures -> spec.signatures = signatures);
        awaitInForce(place);
    }

    private static void awaitInForce(TestInstallation place) {
        TestInstallation.until(() -> "the stack is in force", () -> {
            InfrastructureStack stack = place.admin()
                    .resources(InfrastructureStack.class)
                    .withName(TestInstallation.STACK)
                    .require();
            return stack.getStatus() != null && stack.getSpec().version.equals(stack.getStatus().inForce);
        });
    }
}
