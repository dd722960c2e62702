package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.util.List;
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
            ada.type(commands.get(0) + site.initFlags());
            String installed = ada.type(commands.get(1));
            ada.type(commands.get(2));
            edit("live/dev/main.tf", "replicas = 1", "replicas = 3");
            String proposed = ada.type(commands.get(3));

            String pull = pullRequest(proposed);
            assertThat(comments(pull))
                    .anyMatch(comment -> comment.contains("Plan: 2 to add")
                            && comment.contains("module.checkout.terraform_data.deployment"));
            assertThat(installed).contains(commands.get(2), "create secret generic", "state import");

            otherWorkloadsRun();

            adaApprovesTheRevision();
        });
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
                """.formatted(site.image()));
        admin.run("wait", "--for=condition=Complete", "job/other", "-n", "default", "--timeout=100s");
    }

    private void adaApprovesTheRevision() throws IOException {
        edit("live/dev/main.tf", "replicas = 3", "replicas = 4");
        String revised = ada.type(AS_AGENT);

        String pull = pullRequest(revised);
        awaitPlan(pull, "second person", "replicas = 4");
        clickApprove(pull, "ada");
        awaitMerge(pull);
        assertThat(onMain("live/dev/main.tf")).contains("replicas = 4");
    }
}
