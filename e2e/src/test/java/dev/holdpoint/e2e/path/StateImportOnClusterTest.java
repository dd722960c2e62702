package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.devtools.install.StatesKey;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.runner.Tofu;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.ports.state.Cipher;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second stack gets its existing state, with no other permissions than those in docs/reference/state-roles.md. */
@AtThePlace
final class StateImportOnClusterTest {
    private static final String STACK = "legacy";
    private static final String CHANGE = "import-legacy";
    private static final String CLEO = "cleo@shop.example";
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root"));
    private static final String CONFIGURATION = """
            resource "terraform_data" "database" {
              input = "orders"
            }
            output "id" {
              value     = terraform_data.database.id
              sensitive = true
            }
            """;

    @TempDir
    Path laptop;

    @Test
    void a_person_imports_a_state_and_a_pipeline_reads_its_outputs(TestInstallation place) throws IOException {
        place.first();
        Files.writeString(laptop.resolve("main.tf"), CONFIGURATION);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        String state = Tofu.run(laptop, "state", "pull");
        String file = Files.writeString(laptop.resolve("pulled"), state).toString();
        Path pipelineKey = StatesKey.in(laptop);
        addStack(place, PrivateKeys.publicKeys(Files.readString(pipelineKey)));
        StateCli cleo = new StateCli(place.cluster().kubeconfig(new ClientIdentity(CLEO, List.of("platform-team"))));

        StateCli.Result opened = cleo.state("import", STACK, file, "--name", CHANGE);

        assertThat(opened.exit()).as(opened.messages()).isZero();
        place.await(CHANGE, Phase.AwaitingApproval);
        assertThat(place.voter("ada").page(CHANGE, "REVIEW.md")).contains("No changes.", "| `terraform_data` | 1 |");
        assertUploadIsEncrypted(place);
        assertAgentCannotImport(place);

        place.approve(CHANGE);
        place.await(CHANGE, Phase.Applied);
        place.awaitEnded(CHANGE);

        String statesKey = StatesKey.in(place.installed().installed().people()).toString();
        StateCli pipeline = new StateCli(place.cluster().kubeconfig(new ClientIdentity("ci", List.of("pipelines"))));
        assertThat(pipeline.output(STACK, "-raw", "id", "--key", pipelineKey.toString())
                        .text())
                .isEqualTo(Tofu.run(laptop, "output", "-raw", "id"));
        assertThat(pipeline.state("pull", STACK).exit()).isEqualTo(Exit.REFUSED);
        assertThat(pipeline.state("pull", STACK, "--key", statesKey).text()).isEqualTo(state);
        assertThat(cleo.state("import", STACK, file).messages()).contains("already has state");
        assertThat(Ledgers.anchored(place).exit()).isZero();
    }

    private static void assertUploadIsEncrypted(TestInstallation place) {
        String name = place.change(CHANGE).getSpec().source.state.secrets.getFirst();
        String stored = place.admin()
                .secrets()
                .inNamespace("holdpoint-state")
                .withName(name)
                .require()
                .getData()
                .get("bytes");
        assertThat(Cipher.isEncrypted(Base64.getDecoder().decode(stored))).isTrue();
    }

    private static void assertAgentCannotImport(TestInstallation place) {
        InfrastructureChange change = Asks.resource("import-by-agent");
        change.getSpec().source = new ChangeSource();
        change.getSpec().source.state = place.change(CHANGE).getSpec().source.state;
        assertThatThrownBy(() -> place.ask(change)).hasMessageContaining("holdpoint/A1");
    }

    private static void addStack(TestInstallation place, List<String> outputReaders) throws IOException {
        Voter ada = place.voter("ada");
        ada.pushAsAgentBranch(place, STACK, "stacks/legacy/main.tf", CONFIGURATION);
        ada.git("push", "-q", place.repository().toString(), "HEAD:main");
        try (KubernetesClient installer = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(
                        place.cluster().kubeconfig(Release.INSTALLER).toFile()))
                .build()) {
            installer
                    .resourceList(Files.readString(ROOT.resolve("manifests/stack/stack.yaml"))
                            .replace("${stack}", STACK))
                    .create();
            DocPage page = DocPage.of(ROOT, "docs/reference/state-roles.md");
            installer.resourceList(page.block("name: state-import")).create();
            installer.resourceList(page.block("name: state-read")).create();
        }

        ApproverRoster roster =
                place.admin().resources(ApproverRoster.class).withName("people").require();
        roster.getSpec().people.stream()
                .filter(person -> person.name.equals("cleo"))
                .forEach(cleo -> cleo.accounts = List.of(CLEO));
        roster.getSpec().version++;
        SignedSettings.put(place, roster, signatures -> roster.getSpec().signatures = signatures);

        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName(STACK);
        StackSpec spec = place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require()
                .getSpec();
        stack.setSpec(spec);
        spec.version = 1L;
        spec.path = "stacks/legacy";
        spec.accounts.plan = STACK;
        spec.accounts.apply = STACK;
        spec.requesters = List.of(CLEO);
        spec.outputReaders = outputReaders;
        SignedSettings.put(place, stack, signatures -> spec.signatures = signatures);
    }
}
