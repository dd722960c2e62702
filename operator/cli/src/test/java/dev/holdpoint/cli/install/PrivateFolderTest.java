package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.TerragruntSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.cli.state.ImportCluster;
import dev.holdpoint.review.text.ImportCommandLine;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stack secrets and states that {@code init} leaves for {@code install}. */
final class PrivateFolderTest {
    private final KubeServer kube = new KubeServer();
    private final StringWriter out = new StringWriter();
    private final InfrastructureStack stack = new InfrastructureStack();
    private final FolderSettings settings =
            new FolderSettings(List.of(new FolderSettings.Document(Path.of("web.yaml"), stack)));
    private PrivateFolder local;
    private Path values;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        local = new PrivateFolder(folder);
        values = Files.createDirectories(folder.resolve("stack-secrets/web"));
        stack.getMetadata().setName("web");
        stack.setSpec(new StackSpec());
        stack.getSpec().engine = new EngineSpec();
        stack.getSpec().engine.name = EngineName.Terraform;
        stack.getSpec().repository = "infra";
        stack.getSpec().existingState = "terraform.tfstate";
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private void store() {
        ProgressLog log = new ProgressLog(Cli.terminal(out), Duration.ZERO);
        for (StackSecretFiles files : StackSecretFiles.read(local, settings)) {
            files.store(kube.client(), log);
            files.deleteStored(log);
        }
    }

    @Test
    void values_are_added_and_never_replaced_or_lost() throws IOException {
        Files.writeString(values.resolve("password"), "first\n");
        Files.writeString(values.resolve(".DS_Store"), "x");
        store();
        assertThat(values.resolve("password")).doesNotExist();

        Files.writeString(values.resolve("password"), "second");
        Files.writeString(values.resolve("token"), "third");
        store();

        assertThat(kube.client()
                        .secrets()
                        .inNamespace("holdpoint-secrets")
                        .withName("web")
                        .get()
                        .getData())
                .isEqualTo(Map.of("password", "Zmlyc3QK", "token", "dGhpcmQ="));
        assertThat(values.resolve("password")).hasContent("second");
        assertThat(values.resolve("token")).doesNotExist();
        assertThat(out.toString())
                .contains("password in the Secret web differs")
                .doesNotContain("first", "second", "third");
    }

    @Test
    void an_installer_who_may_not_write_secrets_keeps_the_files() throws IOException {
        Files.writeString(values.resolve("password"), "first");
        kube.whenFailing(request -> 403);
        store();

        assertThat(values.resolve("password")).exists();
        assertThat(out.toString())
                .contains("kubectl create secret generic web -n holdpoint-secrets --from-file=" + values);
    }

    private int offer(Path state, boolean consent) throws IOException {
        Files.writeString(
                Files.createDirectories(local.root().resolve("states")).resolve("web"), "\ufeff" + state + "\r\n");
        return offer(StateToImport.of(stack, local).stream().toList(), question -> consent);
    }

    private int offer(List<StateToImport> states, Predicate<String> consent) {
        return new ImportOffer(kube.client(), Cli.terminal(out), consent, " --context prod", Duration.ofSeconds(5))
                .run(states, settings);
    }

    @Test
    void without_consent_the_command_is_printed() throws IOException {
        Path state = Files.writeString(local.root().resolve("my app.tfstate"), "{}");

        assertThat(offer(state, false)).isZero();
        assertThat(out.toString()).contains("  holdpoint state import web '" + state + "' --context prod\n");
        assertThat(kube.writes()).isEmpty();
    }

    @Test
    void a_state_file_that_is_gone_is_an_error() throws IOException {
        assertThat(offer(local.root().resolve("gone.tfstate"), true)).isEqualTo(2);
        assertThat(out.toString())
                .contains("gone.tfstate: there is no such file", "holdpoint state import web terraform.tfstate");
    }

    @Test
    void several_states_get_one_approval(@TempDir Path checkout) throws IOException {
        ImportCluster cluster = new ImportCluster(kube, checkout);
        List<StateToImport> states = new ArrayList<>();
        for (String name : List.of("a", "b", "declined", "gone")) {
            states.add(new StateToImport(cluster.stack(name, any -> {}), Optional.of(cluster.file(name))));
        }
        Files.delete(cluster.file("gone"));

        assertThat(offer(states, question -> !question.contains("declined"))).isEqualTo(2);
        assertThat(out.toString())
                .containsOnlyOnce("holdpoint approve")
                .containsPattern("approve \\S+import-a-\\w+ \\S+import-b-")
                .contains("state import declined ", "state import gone ", "holdpoint state import --all --context prod")
                .doesNotContain("state import a ");
    }

    @Test
    void a_backend_is_pulled_in_the_stacks_folder_and_workspace() {
        StackSpec spec = stack.getSpec();
        spec.existingState = "s3 states/web.tfstate";
        spec.path = "live/my web";
        spec.workspace = "prod";
        assertThat(ImportCommandLine.of("web", spec))
                .isEqualTo(
                        "TF_WORKSPACE=prod terraform -chdir='live/my web' state pull | holdpoint state import web -");
        assertThat(ImportCommandLine.of("web", spec, "tofu"::equals)).contains(" tofu -chdir");

        spec.terragrunt = new TerragruntSpec();
        assertThat(ImportCommandLine.of("web", spec))
                .startsWith("(cd 'live/my web' && TF_WORKSPACE=prod terragrunt state pull) | ");
    }
}
