package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.admission.canary.SecretReaders;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.cli.admin.SettingsReleaseCommand;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.BareCluster;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpecBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What the manual says about Helm, word for word, on an API server where nothing was before. */
class HelmInstallTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ROLES = 4;

    private BareCluster bare;
    private Path helm;
    private Kubectl admin;

    @BeforeEach
    void start() {
        ClusterExtension.trouble(false).ifPresent(why -> assumeTrue(false, why));
        bare = BareCluster.start();
        helm = new GoTools(bare.root(), bare.cache(), new Progress(System.err, bare.cache())).binary(GoTool.HELM);
        admin = new Kubectl(bare.cluster().kubectl(), bare.cluster().adminKubeconfig());
    }

    @AfterEach
    void stop() {
        if (bare != null) {
            bare.close();
        }
    }

    private Command helm(String... words) {
        List<String> all = new ArrayList<>(List.of(helm.toString()));
        all.addAll(List.of(words));
        return Command.of(all)
                .with("KUBECONFIG", bare.cluster().kubeconfig(Release.INSTALLER).toString())
                .with("HELM_DRIVER", "configmap")
                .within(Duration.ofMinutes(2));
    }

    private Command chart(String verb, String digest) {
        return chart(verb, digest, bare.root().resolve("charts/holdpoint"));
    }

    private Command chart(String verb, String digest, Path folder, String... more) {
        List<String> words = new ArrayList<>(List.of(
                verb,
                "holdpoint",
                folder.toString(),
                "--namespace",
                "holdpoint-release",
                "--set",
                "image=holdpoint@sha256:" + digest.repeat(64),
                "--set",
                "rosterPin=" + "a".repeat(64),
                "--set",
                "installers={" + Release.INSTALLER.user() + "}"));
        words.addAll(List.of(more));
        return helm(words.toArray(String[]::new));
    }

    @Test
    void the_installer_installs_and_upgrades_and_cannot_take_anything_away() throws JsonProcessingException {
        assertThat(chart("install", "1").attempt().ok())
                .as("before an administrator permits it")
                .isFalse();

        admin.applyKustomization(bare.root().resolve("manifests/installer"));
        chart("install", "1").run();
        assertThat(image()).endsWith("1".repeat(64));
        assertThat(policies()).contains("holdpoint-a1", "holdpoint-t1");
        guards();
        peopleCanSignForIt();

        assertThat(guardsOfAddresses()).isNotEmpty();
        chart("upgrade", "2", withAnotherKind()).run();
        assertThat(guardsOfAddresses())
                .as("an upgrade changes the kinds as well")
                .isEqualTo("7");
        assertThat(image()).endsWith("2".repeat(64));
        podsArrive("2");
        assertThat(helm("list", "--namespace", "holdpoint-release").run()).contains("holdpoint", "deployed");

        String before = policies();
        chart("upgrade", "3", withoutARule()).run();
        assertThat(policies()).as("what the next chart leaves out stays").isEqualTo(before);

        helm("uninstall", "holdpoint", "--namespace", "holdpoint-release").run();
        assertThat(policies()).as("Helm forgets, and takes nothing away").isEqualTo(before);
        guards();
        uninstall();
    }

    /** Whoever upgrades has what the former chart made, and no fresh cluster. */
    @Test
    void the_chart_before_this_one_is_upgraded_to_it() throws JsonProcessingException {
        Path former = former();
        admin.applyKustomization(bare.root().resolve("manifests/installer"));
        chart("install", "0", former).run();
        assertThat(policies()).contains("holdpoint-a1");

        // What a former chart had beside its templates becomes part of the release: docs/install/install.md.
        chart(
                        "upgrade",
                        "1",
                        bare.root().resolve("charts/holdpoint"),
                        "--take-ownership",
                        "--set",
                        "webhooks.operator=true")
                .run();
        assertThat(admin.run(
                                "get",
                                "service,networkpolicy",
                                "operator-webhooks",
                                "-n",
                                "holdpoint-system",
                                "-o",
                                "name")
                        .lines())
                .as("the installer may add what webhooks need")
                .hasSize(2);
        assertThat(image()).endsWith("1".repeat(64));
        guards();
        peopleCanSignForIt();
        nobodyElseReadsSecrets();
    }

    /** docs/security/release-pinning.md: what `helm template` prints, signed for beforehand, is what the canary finds. */
    private void peopleCanSignForIt() throws JsonProcessingException {
        Path rendered = folder("rendered").resolve("all.yaml");
        TextFile.write(
                rendered,
                chart("template", "1", bare.root().resolve("charts/holdpoint")).run());
        StringWriter signed = new StringWriter();
        assertThat(new CommandLine(new SettingsReleaseCommand())
                        .setOut(new PrintWriter(signed, true))
                        .execute("-f", rendered.toString()))
                .isZero();
        String stored =
                admin.run("get", "crd,validatingadmissionpolicies,validatingadmissionpolicybindings", "-o", "json");
        List<JsonNode> installed =
                JSON.readTree(stored).path("items").valueStream().toList();
        assertThat(RuleText.problems(installed, Profile.API)).isEmpty();
        assertThat(signed.toString())
                .contains(
                        "image: holdpoint@sha256:" + "1".repeat(64) + "\n",
                        "rules: " + RuleText.digest(installed).hex() + "\n",
                        "# installer: '" + Release.INSTALLER.user() + "'");
    }

    private KubernetesClient admin() {
        return new KubernetesClientBuilder()
                .withConfig(
                        Config.fromKubeconfig(bare.cluster().adminKubeconfig().toFile()))
                .build();
    }

    /** For every Secret of ours: whoever could read one would need no gate any more. */
    private void nobodyElseReadsSecrets() {
        try (KubernetesClient client = admin()) {
            assertThat(new SecretReaders(client, false).strangers())
                    .hasSize(3)
                    .allSatisfy((what, who) -> assertThat(who).as(what).isEmpty());
        }
        // The class that was just asked reads roles; the API server has the last word, on everybody whom a binding
        // names.
        try (KubernetesClient client = admin()) {
            List<Subject> named = subjects(client);
            assertThat(named).extracting(Subject::getName).contains("attestor", "canary", Release.INSTALLER.user());
            assertThat(readers(client, named, "holdpoint-state"))
                    .containsExactlyInAnyOrderElementsOf(besideKubernetes("controller", "attestor"));
            assertThat(readers(client, named, "holdpoint-system"))
                    .containsExactlyInAnyOrderElementsOf(besideKubernetes());
            assertThat(readers(client, named, "holdpoint-runs-apply"))
                    .containsExactlyInAnyOrderElementsOf(besideKubernetes());
        }
    }

    private static List<String> besideKubernetes(String... ours) {
        return Stream.concat(
                        Stream.of(ours),
                        Stream.of(
                                "system:masters",
                                "system:kube-controller-manager",
                                "generic-garbage-collector",
                                "namespace-controller"))
                .toList();
    }

    private static Set<String> readers(KubernetesClient client, List<Subject> named, String namespace) {
        return named.stream()
                .filter(who -> reads(client, who, namespace))
                .map(Subject::getName)
                .collect(Collectors.toSet());
    }

    private static List<Subject> subjects(KubernetesClient client) {
        return Stream.concat(
                        client.rbac().clusterRoleBindings().list().getItems().stream()
                                .flatMap(binding -> binding.getSubjects().stream()),
                        client.rbac().roleBindings().inAnyNamespace().list().getItems().stream()
                                .flatMap(binding -> binding.getSubjects().stream()))
                .distinct()
                .toList();
    }

    private static boolean reads(KubernetesClient client, Subject who, String namespace) {
        SubjectAccessReviewSpecBuilder asked = new SubjectAccessReviewSpecBuilder()
                .withNewResourceAttributes()
                .withNamespace(namespace)
                .withResource("secrets")
                .withVerb("get")
                .endResourceAttributes();
        switch (who.getKind()) {
            case "ServiceAccount" ->
                asked.withUser("system:serviceaccount:" + who.getNamespace() + ":" + who.getName())
                        .withGroups("system:serviceaccounts", "system:serviceaccounts:" + who.getNamespace());
            case "Group" -> asked.withUser("somebody").withGroups(who.getName());
            default -> asked.withUser(who.getName());
        }
        return client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder().withSpec(asked.build()).build())
                .getStatus()
                .getAllowed();
    }

    /** Helm writes the rules after the Deployments, so the first new pods are refused: docs/install/change-the-installation.md. */
    private void podsArrive(String digest) {
        Wait.until("each role has a pod of the new image, though nobody did anything", Duration.ofMinutes(2), () -> {
            String images = admin.run(
                    "get", "pods", "-n", "holdpoint-system", "-o", "jsonpath={.items[*].spec.containers[0].image}");
            return images.split(digest.repeat(64), -1).length > ROLES;
        });
    }

    /** The last chart that was another one; {@code -Dholdpoint.former=COMMIT} takes that of a commit. */
    private Path former() {
        Path former = folder("former");
        String commit = System.getProperty("holdpoint.former", "$(git log -1 --format=%H -- charts/holdpoint)^");
        Command.Result found = Command.of(
                        "sh",
                        "-c",
                        "mkdir -p '" + former + "' && git archive " + commit + " charts/holdpoint | tar -x -C '"
                                + former + "' 2>/dev/null")
                .in(bare.root())
                .attempt();
        assumeTrue(found.ok(), () -> "this clone does not know the chart before this one: " + found.output());
        return former.resolve("charts/holdpoint");
    }

    private Path folder(String name) {
        Path folder = bare.cache()
                .folder("charts")
                .resolve(name + "-" + ProcessHandle.current().pid());
        FileTree.delete(folder);
        return folder;
    }

    private Path copy(String name) {
        Path folder = folder(name);
        Command.of("cp", "-R", bare.root().resolve("charts/holdpoint").toString(), folder.toString())
                .run();
        return folder;
    }

    private Path withoutARule() {
        Path folder = copy("less");
        FileTree.delete(folder.resolve("templates/holdpoint-d1.yaml"));
        return folder;
    }

    private Path withAnotherKind() {
        Path folder = copy("other");
        Path kind = folder.resolve("templates/crd-deletionguards.holdpoint.dev.yaml");
        String text = TextFile.readIfThere(kind).orElseThrow();
        TextFile.write(kind, text.replace("maxItems: 256", "maxItems: 7"));
        return folder;
    }

    /** How many addresses the API server lets a guard have. */
    private String guardsOfAddresses() {
        return admin.run(
                        "get",
                        "crd",
                        "deletionguards.holdpoint.dev",
                        "-o",
                        "jsonpath={.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.addresses.maxItems}")
                .strip();
    }

    /** The commands of docs/install/uninstall.md. */
    private void uninstall() {
        String text = TextFile.readIfThere(bare.root().resolve("docs/install/uninstall.md"))
                .orElseThrow();
        Matcher commands = Pattern.compile("(?m)^kubectl (.+)$").matcher(text);
        int run = 0;
        while (commands.find()) {
            Command line = Command.of("sh", "-c", commands.group())
                    .with("PATH", bare.cluster().kubectl().getParent() + ":" + System.getenv("PATH"))
                    .with("KUBECONFIG", bare.cluster().adminKubeconfig().toString());
            Wait.until(
                    commands.group(),
                    Duration.ofSeconds(30),
                    () -> line.attempt().ok());
            run++;
        }
        assertThat(run).isGreaterThan(3);
        assertThat(admin.run("get", "crd,clusterroles,clusterrolebindings,validatingadmissionpolicies", "-o", "name"))
                .doesNotContain("holdpoint");
    }

    private String image() {
        return admin.attempt(
                        "get",
                        "deployment",
                        "-n",
                        "holdpoint-system",
                        "operator",
                        "-o",
                        "jsonpath={.spec.template.spec.containers[0].image}")
                .output()
                .strip();
    }

    private String policies() {
        return admin.attempt("get", "validatingadmissionpolicies,validatingadmissionpolicybindings", "-o", "name")
                .output();
    }

    /** Not even an administrator deletes the states by deleting their namespace. */
    private void guards() {
        Wait.until(
                "the rules are in force",
                Duration.ofSeconds(30),
                () -> admin.attempt("delete", "namespace", "holdpoint-state", "--dry-run=server")
                        .output()
                        .contains("holdpoint-n1"));
    }
}
