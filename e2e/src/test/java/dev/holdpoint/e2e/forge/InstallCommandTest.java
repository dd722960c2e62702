package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.BareCluster;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code install} for GitOps and as a dedicated installer, on an API server without nodes. */
class InstallCommandTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    @TempDir
    private Path temp;

    private InitWorkstation pc;
    private Path helm;
    private Path secrets;

    @BeforeEach
    void init() throws Exception {
        ClusterExtension.trouble(false).ifPresent(why -> assumeTrue(false, why));
        Cache cache = Cache.ofThisMachine();
        helm = new GoTools(ROOT, cache, new Progress(System.err, cache)).binary(GoTool.HELM);
        pc = new InitWorkstation(Files.createDirectory(temp.resolve("home")));
        try (GitLabRepository gitlab = GitLabRepository.premium(Files.createDirectory(temp.resolve("forge")))) {
            gitlab.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
            pc.push(
                    gitlab.gitUrl(),
                    gitlab.token("ada"),
                    gitlab.caFile(),
                    Map.of("dev/main.tf", "resource \"aws_s3_bucket\" \"logs\" {}\n"));
            pc.environment.putAll(Map.of(
                    "HOLDPOINT_TOKEN", gitlab.token("operator"), "HOLDPOINT_READER_TOKEN", gitlab.token("mallory")));
            pc.clusterFlags = List.of("--no-cluster", "--installer", Release.INSTALLER.user());
            Cli run = pc.run(
                    "--repo", gitlab.gitUrl(), "--ca-file", gitlab.caFile().toString(), "--approver", "ada", "--yes");
            assertThat(run.exit()).as(run.output()).isZero();
        }
        secrets = PrivateFolder.of(pc.values().path("rosterPin").asText(), pc.environment)
                .secrets();
    }

    /** Standard output goes to the file {@code out}, and the result has standard error. */
    private Command.Result install(String... flags) {
        List<String> words = new ArrayList<>(List.of(
                "sh",
                "-c",
                "exec \"$@\" > out",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dholdpoint.home=" + ROOT,
                "-jar",
                Images.jar(ROOT).toString(),
                "install",
                pc.folder.root().toString(),
                "--secrets",
                secrets.getParent().toString()));
        words.addAll(List.of(flags));
        return Command.of(words)
                .in(temp)
                .with("XDG_CONFIG_HOME", temp.toString())
                .with("PATH", helm.getParent() + ":" + System.getenv("PATH"))
                .within(Duration.ofMinutes(5))
                .attempt();
    }

    private static void assertEnds(Command.Result result, int exit, String... messages) {
        assertThat(result.output()).contains(messages);
        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
    }

    @Test
    void a_dry_run_prints_everything_but_the_secrets_however_the_files_were_saved() throws IOException {
        assertEnds(install("--dry-run"), 0, "kubectl create -f " + secrets);
        String clean = Files.readString(temp.resolve("out"));
        assertThat(clean)
                .contains(
                        InitWorkstation.IMAGE,
                        "kind: \"InfrastructureStack\"",
                        "kind: \"DeletionGuard\"",
                        "name: \"agent-tokens\"")
                .doesNotContain("PRIVATE KEY", pc.environment.get("HOLDPOINT_TOKEN"))
                .doesNotContainPattern("(?m)^kind: \"?Secret\\b");

        String policy = Files.readString(pc.folder.policy());
        Files.writeString(
                pc.folder.values(),
                Files.readString(pc.folder.values()).replace("\n", "\r\n"),
                StandardCharsets.UTF_16);
        Files.writeString(pc.folder.policy(), "\ufeff" + policy.replace("\n", "\r\n"));
        Files.writeString(pc.folder.settings().resolve("._30-policy.yaml"), "\0 left by macOS");
        assertEnds(install("--dry-run"), 0, "kubectl create");
        assertThat(temp.resolve("out")).hasContent(clean);

        Files.writeString(pc.folder.policy(), policy.replaceFirst("version: 1", "version: 2"));
        assertEnds(install("--dry-run"), 4, "30-policy.yaml", "signature");
        assertThat(temp.resolve("out")).isEmptyFile();
    }

    @Test
    void a_dry_run_can_leave_the_settings_to_pull_requests() throws IOException {
        assertEnds(install("--dry-run"), 0, "add --without-settings", "holdpoint settings move");
        List<String> all = printedKinds();

        assertEnds(
                install("--dry-run", "--without-settings"),
                0,
                "--dry-run --only-settings | kubectl create -f -",
                "holdpoint settings move");
        List<String> synced = printedKinds();
        assertEnds(install("--dry-run", "--only-settings"), 0, "");
        List<String> once = printedKinds();

        assertThat(once).containsOnly("ApproverRoster", "ChangePolicy", "DeletionGuard", "InfrastructureStack");
        assertThat(synced).contains("Deployment", "ChangeRepository").doesNotContainAnyElementsOf(once);
        assertThat(Stream.concat(synced.stream(), once.stream())).containsExactlyInAnyOrderElementsOf(all);
        assertEnds(install("--without-settings"), 2, "pass --dry-run");
    }

    @Test
    void a_dry_run_has_the_namespace_of_each_object() throws IOException {
        Files.writeString(
                pc.folder.root().resolve("values.yaml"),
                "metrics: {dashboard: {enabled: true}}\n",
                StandardOpenOption.APPEND);
        assertEnds(install("--dry-run", "--without-settings"), 0, "");

        List<JsonNode> objects = new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(temp.resolve("out").toFile())
                .readAll();
        assertThat(objects)
                .filteredOn(object -> object.path("kind").asText().equals("Namespace"))
                .extracting(object -> object.at("/metadata/name").asText())
                .contains("holdpoint-release")
                .containsAll(objects.stream()
                        .map(object -> object.at("/metadata/namespace").asText())
                        .filter(name -> !name.isEmpty())
                        .toList());
    }

    private List<String> printedKinds() throws IOException {
        return Pattern.compile("(?m)^kind: \"?(\\w+)")
                .matcher(Files.readString(temp.resolve("out")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void a_dry_run_keeps_the_values_of_a_stacks_secret_and_says_how_to_store_them() throws IOException {
        Path values = Files.createDirectories(pc.secrets().stackSecrets("dev"));
        Files.writeString(values.resolve("password"), "planted-value");

        assertEnds(
                install("--dry-run"),
                0,
                "kubectl create secret generic dev -n holdpoint-secrets --from-file=" + values);
        assertThat(temp.resolve("out")).content().doesNotContain("planted-value");
        assertThat(values.resolve("password")).exists();
    }

    @Test
    void a_dedicated_installer_is_told_each_step_that_needs_an_administrator() throws IOException {
        try (BareCluster bare = BareCluster.start()) {
            Kubectl admin = new Kubectl(bare.cluster().kubectl(), bare.cluster().adminKubeconfig());
            String installer = "--kubeconfig=" + bare.cluster().kubeconfig(Release.INSTALLER);
            assertEnds(install("--kubeconfig=" + bare.cluster().adminKubeconfig()), 2, "names the installers");
            assertEnds(install(installer), 6, "may not create namespaces");
            admin.applyKustomization(ROOT.resolve("manifests/installer"));

            String values = Files.readString(pc.folder.values());
            Files.writeString(pc.folder.values(), values + "poling: {seconds: 5}\ntolerations: [{operator: exists}]\n");
            assertEnds(install(installer), 2, "would refuse the pods of the operator");
            assertThat(temp.resolve("out")).content().contains("did you mean polling?");
            Files.writeString(pc.folder.values(), values);

            String prepared = Files.readString(secrets);
            Files.writeString(
                    secrets,
                    prepared.replace("operator-signing", "\0")
                            .replace("attestor-signing", "operator-signing")
                            .replace("\0", "attestor-signing"));
            assertEnds(install(installer), 2, "from another `holdpoint init`");
            assertThat(admin.run("get", "crd", "-o", "name")).doesNotContain("holdpoint");
            Files.writeString(secrets, prepared);

            assertEnds(install(installer), 6, "kubectl create -f " + secrets);
            admin.run("create", "-f", secrets.toString());
            Files.delete(secrets);
            assertEnds(install(installer, "--timeout=30"), 6, "not ready after 30 s: the operator");
            assertThat(admin.run("get", "infrastructurestacks,serviceaccounts", "-n", "holdpoint-agents", "-o", "name"))
                    .contains("infrastructurestack.holdpoint.dev/dev", "serviceaccount/agent");

            assertThat(install("--dry-run").exit()).isZero();
            new Kubectl(bare.cluster().kubectl(), bare.cluster().kubeconfig(Release.INSTALLER))
                    .run(
                            "apply",
                            "--server-side",
                            "--force-conflicts",
                            "--dry-run=server",
                            "-f",
                            temp.resolve("out").toString());
        }
    }
}
