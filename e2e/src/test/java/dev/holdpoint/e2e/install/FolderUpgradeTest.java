package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Inputs;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.image.Images;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The latest release is installed with its own `init` and `install`, and is upgraded while a pull request waits for approval.
 * The upgrade also sets {@code polling.seconds}, whose variable the policies of 0.6.0 deny.
 */
class FolderUpgradeTest extends OnEmptyCluster {
    @Test
    void a_change_that_is_open_during_the_upgrade_is_applied() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        PreviousRelease previous = PreviousRelease.build(ROOT, PreviousRelease.LATEST, cache, progress);
        onEmptyCluster("resource \"terraform_data\" \"api\" {\n  input = \"v1\"\n}\n", cluster -> {
            String oldImage = cluster.importImage(previous.image(), Images.HOLDPOINT);
            String image = site.image();
            ada.link(new GoTools(ROOT, cache, progress).binary(GoTool.HELM));
            Files.writeString(ada.home().resolve("old"), previous.launcher());
            ada.type("ssh-keygen -q -t ed25519 -N '' -f ~/ben");
            ada.type(
                    "sh ~/old init ~/holdpoint --me ada --approver ada --approver ben=$HOME/ben.pub --approver cleo --image "
                            + oldImage + " --token-file ~/bot-token --reader-token-file ~/read-token"
                            + site.initFlags());
            ada.type("sh ~/old settings sign -f ~/holdpoint --key ~/ben");
            ada.type("sh ~/old install ~/holdpoint");
            ada.type("sh ~/old agent kubeconfig agent --out ~/agent.kubeconfig");
            String first = propose("v1", "v2");
            applied(first, "1 to add");
            // The forge shows the merge before the change's status does, and until then the next proposal is refused.
            ada.type("sh ~/old wait " + first);
            String open = propose("v2", "v3");
            awaitPlan(open, "1 to change");

            Path values = ada.home().resolve("holdpoint/values.yaml");
            Files.writeString(
                    values,
                    Files.readString(values).replace(oldImage, image) + "formerImages: [\"" + oldImage
                            + "\"]\npolling: {seconds: 5}\n");
            assertThat(ada.type("holdpoint install ~/holdpoint")).contains("0 settings applied", "Holdpoint is ready");
            assertThat(admin.run(
                            "get", "deployments", "-n", "holdpoint-system", "-o", "jsonpath={..containers[*].image}"))
                    .contains(image)
                    .doesNotContain(oldImage);
            for (String role : List.of("operator", "attestor")) {
                assertThat(admin.run(
                                        "get",
                                        "pods",
                                        "-n",
                                        "holdpoint-system",
                                        "-l",
                                        "app.kubernetes.io/name=" + role,
                                        "-o",
                                        "jsonpath={.items[*].spec.containers[0].env[?(@.name=='HOLDPOINT_POLL_SECONDS')].value}")
                                .strip()
                                .split(" ", -1))
                        .as(role)
                        .containsOnly("5");
            }

            String round = Inputs.PREVIEW_FORMAT > PreviousRelease.LATEST_PREVIEW_FORMAT ? "round 2" : "round 1";
            awaitComment(open, "Waiting for approval", round);
            applied(open, "1 to change");
            awaitComment(open, "**Applied**", "state serial 1", round);
            assertThat(verifyLedger()).contains("order 2 of live-dev");
            assertThat(ada.type("holdpoint doctor")).contains("Nothing is broken");
        });
    }

    private String propose(String from, String to) throws IOException {
        ada.type("git checkout -q . && git pull -q");
        edit("live/dev/main.tf", from, to);
        return pullRequest(ada.type("sh ~/old propose --kubeconfig ~/agent.kubeconfig --title " + to));
    }

    private void applied(String pull, String plan) {
        gitea.user("ben").review(path(pull), "APPROVED", awaitPlan(pull, plan), "");
        awaitMerge(pull);
    }
}
