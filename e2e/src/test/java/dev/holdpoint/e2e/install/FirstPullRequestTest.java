package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.TextFile;
import dev.holdpoint.e2e.cluster.Wait;
import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The commands of {@code docs/start/getting-started.md}, by one person, from an empty cluster to a merged pull request. The controller manager
 * and the scheduler run as service accounts, as on Gardener.
 */
class FirstPullRequestTest extends OnEmptyCluster {
    private static final String DEV = """
            module "checkout" {
              source   = "../../modules/service"
              name     = "checkout-dev"
              replicas = 1
            }
            """;

    @Test
    void four_commands_lead_to_a_pull_request_with_a_plan() throws IOException {
        DocPage page = DocPage.of(ROOT, "docs/start/getting-started.md");
        List<String> commands = Stream.of("init", "install", "agent kubeconfig", "propose")
                .map(name -> page.block("holdpoint " + name).strip())
                .toList();
        onEmptyCluster(DEV, cluster -> {
            ServiceAccountControlPlane.grant(admin);
            ServiceAccountControlPlane.restart(cluster, admin);
            ada.type(commands.get(0) + initFlags(cluster));
            String installed = ada.type(commands.get(1));
            ada.type(commands.get(2));
            edit("live/dev/main.tf", "replicas = 1", "replicas = 3");
            String proposed = ada.type(commands.get(3));

            String pull = pullRequest(proposed);
            assertThat(comments(pull))
                    .anyMatch(comment -> comment.contains("Plan: 2 to add")
                            && comment.contains("module.checkout.terraform_data.deployment"));
            assertThat(installed).contains(commands.get(2), "create secret generic", "state import");
            theSharedAccountIsAStepBeforeProduction(installed);
            noKeyIsLeftBehind();
            otherWorkloadsRun();
            installAgainChangesNothing(commands.get(1));
            installRefusesWhatWouldStopStacks(commands.get(1));
            adaApprovesTheRevision(proposed);
        });
    }

    private void theSharedAccountIsAStepBeforeProduction(String installed) {
        assertThat(installed).contains("Holdpoint is ready.").doesNotContain("warn ChangeRepository");
        assertThat(ada.type("holdpoint doctor"))
                .containsSubsequence(
                        "Before production:",
                        "todo ChangeRepository infra, operator account: the account can push to holdpoint-ledger",
                        "Nothing is broken.");
        assertThat(ada.attempt("holdpoint doctor --strict").exit()).isEqualTo(6);
    }

    private void noKeyIsLeftBehind() throws IOException {
        try (Stream<Path> local = Files.walk(ada.home().resolve(".local"));
                Stream<Path> settings = Files.walk(ada.home().resolve("holdpoint"))) {
            assertThat(Stream.concat(local, settings)
                            .filter(Files::isRegularFile)
                            .filter(file -> {
                                String text = TextFile.readIfThere(file).orElseThrow();
                                return text.contains("PRIVATE KEY")
                                        || text.contains("kind: Secret")
                                        || text.contains(gitea.token("operator"));
                            })
                            .map(file -> file.getFileName().toString()))
                    .containsExactly("states.key");
        }
        assertThat(java.nio.file.attribute.PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(ada.home().resolve("agent.kubeconfig"))))
                .isEqualTo("rw-------");
        assertThat(ada.home().resolve("agent.kubeconfig"))
                .content()
                .contains("token")
                .doesNotContain("client-key");
    }

    /** Holdpoint's image is the only one on the node. */
    private void otherWorkloadsRun() {
        assertThat(ada.home().resolve("holdpoint/values.yaml"))
                .content()
                .contains("Audit", "kube-system:kube-controller-manager", "kube-system:kube-scheduler");
        admin.applyText("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: other, namespace: default}
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      containers: [{name: other, image: "%s", imagePullPolicy: Never, args: [version]}]
                """.formatted(image));
        admin.run("wait", "--for=condition=Complete", "job/other", "-n", "default", "--timeout=100s");
    }

    private String generations() {
        return admin.run(
                "get",
                "deployments,validatingadmissionpolicies,infrastructurestacks,approverrosters",
                "-A",
                "-o",
                "jsonpath={range .items[*]}{.metadata.uid}:{.metadata.generation} {end}");
    }

    private void installAgainChangesNothing(String install) {
        String before = generations();
        assertThat(ada.type(install)).contains("0 settings applied").doesNotContain("Secrets created");
        assertThat(generations()).isEqualTo(before);
    }

    private void installRefusesWhatWouldStopStacks(String install) throws IOException {
        String before = generations();
        refused(
                install,
                "settings/20-repository.yaml",
                text -> text.replaceFirst("baseBranch: \"?main\"?", "baseBranch: other"),
                4,
                "20-repository.yaml");
        refused(install, "values.yaml", text -> text + "joiners: [somebody]\n", 4, "--change-policies");
        refused(
                install,
                "values.yaml",
                text -> text.replace(image, "other@sha256:" + "1".repeat(64)),
                2,
                "formerImages: [\"" + image);
        assertThat(generations()).isEqualTo(before);
    }

    private void refused(String install, String name, UnaryOperator<String> edit, int exit, String message)
            throws IOException {
        Path file = ada.home().resolve("holdpoint").resolve(name);
        String text = Files.readString(file);
        Files.writeString(file, edit.apply(text));
        Command.Result result = ada.attempt(install);
        Files.writeString(file, text);
        assertThat(result.output()).contains(message);
        assertThat(result.exit()).isEqualTo(exit);
    }

    private void adaApprovesTheRevision(String first) throws IOException {
        String earlier = found("Change: holdpoint-agents/(\\S+)", first);
        assertThat(ada.type(AS_AGENT))
                .as("the same edits keep their change")
                .contains("Change: holdpoint-agents/" + earlier);
        edit("live/dev/main.tf", "replicas = 3", "replicas = 4");
        String revised = ada.type(AS_AGENT);
        assertThat(revised).contains("it replaces " + earlier);

        String pull = REPOSITORY + "/pulls/" + pullRequest(revised);
        assertThat(comments(pullRequest(revised))).anyMatch(comment -> comment.contains("second person"));
        gitea.user("ada")
                .review(
                        pull,
                        "APPROVED",
                        gitea.user("ada").get(pull).at("/head/sha").asText(),
                        "");

        Wait.until(
                "the pull request is merged",
                Duration.ofMinutes(6),
                () -> gitea.user("ada").get(pull).path("merged").asBoolean());
        assertThat(ada.type("git fetch -q && git show origin/main:live/dev/main.tf"))
                .contains("replicas = 4");
    }
}
