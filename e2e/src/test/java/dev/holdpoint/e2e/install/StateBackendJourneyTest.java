package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A team moves in with its states in a bucket, handles an emergency, and leaves again, on pods and MinIO. People type the commands of the
 * manual and those that Holdpoint prints. The stacks use OpenTofu, and a laptop and another repository use Terraform.
 */
class StateBackendJourneyTest extends OnTeamBucket {
    private static final String LEAF = "app";
    private static final String UPSTREAM = "network";

    private final DocPage emergencies = DocPage.of(ROOT, "docs/operate/emergencies.md");
    private final List<String> denied = new ArrayList<>();

    /** The pull request that is open during the cutover. */
    private String release;

    @Test
    void a_team_moves_in_applies_at_night_and_leaves(@TempDir Path folder) throws IOException {
        onOwnCluster(folder, () -> {
            moveIn();
            anotherRepositorySeesTheAppliedOutput();
            aLaptopCannotDestroy();
            onCallAppliesWhileHoldpointIsDown();
            theEmergencyComesBackThroughHoldpoint();
            theNextPlanIsEmpty();
            leave();
            verifyLedger();
        });
    }

    @Test
    void a_lost_cluster_is_recovered_from_the_bucket(@TempDir Path folder) throws IOException {
        onOwnCluster(folder, () -> {
            moveIn();
            cutOver(UPSTREAM);
            anotherRepositorySeesTheAppliedOutput();
            ada.type("holdpoint wait " + release);
            ada.type("holdpoint settings pull ~/holdpoint");
            try (Stream<Path> local = Files.walk(ada.home().resolve(".local"))) {
                Files.move(
                        local.filter(it -> it.endsWith("states.key"))
                                .findFirst()
                                .orElseThrow(),
                        ada.home().resolve("states.key"));
            }

            site.loseCluster();
            bucket.start();
            use(site);
            String output = ada.type("ROSTER_PIN=" + rosterPin() + "\n"
                    + DocPage.of(ROOT, "docs/operate/disaster-recovery.md")
                            .block("states.key --prepare")
                            .replace(
                                    "holdpoint install",
                                    "HOME=~/../ben holdpoint settings sign -f ~/holdpoint\nholdpoint install"));
            assertThat(output).contains("recovered serial", "takeover", "SOUND");

            branch("after");
            edit("app/main.tf", "\"v2\"", "\"v3\"");
            String pull = open("Release v3");
            awaitPlan(pull, "0 to add, 1 to change, 0 to destroy", "\"v2\"");
            clickApprove(pull, "ben", "cleo");
            awaitMerge(pull);
            awaitOutput("v3 in 10.0.0.0/16");
            aLaptopCannotDestroy();
        });
    }

    private void moveIn() throws IOException {
        createStack(
                UPSTREAM,
                resource("vpc", "10.0.0.0/16") + "\noutput \"range\" {\n  value = terraform_data.vpc.output\n}\n");
        createStack(LEAF, remoteState(UPSTREAM) + "\n" + resource("release", "v1") + """

                output "release" {
                  value = "${terraform_data.release.output} in ${data.terraform_remote_state.network.outputs.range}"
                }
                """);
        observe();
        assertThat(ada.type(DocPage.of(ROOT, "docs/start/observe.md").inSentence("holdpoint settings move")))
                .contains("Merge the pull requests of settings yourself");
        // Gitea answers 405 while it looks for conflicts, and until Holdpoint's status is green.
        await(
                "Ada merges the settings",
                () -> asAda().attempt("POST", path("1") + "/merge", Map.of("Do", "merge"))
                                .statusCode()
                        == 200);
        branch("release");
        edit("app/main.tf", "\"v1\"", "\"v2\"");
        release = open("Release v2");
        assertThat(awaitComment(release, "0 to add, 1 to change, 0 to destroy")).containsIgnoringCase("advice");
        assertThat(bucket.keys()).containsOnly("app.tfstate", "network.tfstate");

        onlyMergerOfMain("operator");
        branch("work");
        cutOver(LEAF);
        assertThat(bucket.keys()).containsOnly("app.tfstate", "app.tfstate.tflock", "network.tfstate");
    }

    private void cutOver(String stack) throws IOException {
        String first = page.block(stack.equals(LEAF) ? "holdpoint cutover app" : "holdpoint cutover --all")
                .strip();
        // This cluster has no DNS, which the check run takes for a failure.
        String signed = expect(3, first + " --yes --write-back --skip-check-run");
        assertThat(ben.type("echo y | " + found("(holdpoint settings approve \\d+)", signed)))
                .contains("is in force");
        String opened = expect(3, found(CUTOVER, signed));
        String pull = pullRequest(opened);
        assertThat(opened).contains("deny s3:GetObject");
        awaitPlan(pull, "No changes");
        ben.type(found(APPROVE, opened));
        cleo.type(found(APPROVE, opened));
        ada.type("holdpoint wait " + pull);

        assertThat(expect(6, found(CUTOVER, opened))).contains("can read");
        assertThat(bucket.keys()).doesNotContain(stack + ".tfstate.tflock");
        denied.add(stack);
        bucket.denyToRuns(denied);
        assertThat(ada.type(found(CUTOVER, opened)))
                .contains("The cutover of " + stack + " is complete", "is locked", "s3:GetObjectVersion");
    }

    private void anotherRepositorySeesTheAppliedOutput() {
        awaitPlan(release, "Waiting for approval", "0 to add, 1 to change, 0 to destroy");
        clickApprove(release, "ben", "cleo");
        awaitMerge(release);
        awaitOutput("v2 in 10.0.0.0/16");
    }

    /** The write-back and the merge start together, and neither waits for the other. */
    private void awaitOutput(String value) {
        Wait.until(
                "another repository reads " + value,
                Duration.ofSeconds(30),
                () -> outputInAnotherRepository().equals(value));
    }

    private String outputInAnotherRepository() {
        TextFile.write(
                ada.home().resolve("other/main.tf"),
                remoteState(LEAF)
                        + "output \"seen\" {\n  value = data.terraform_remote_state.app.outputs.release\n}\n");
        return ada.type(
                        "cd ~/other && ~/terraform init >/dev/null && ~/terraform apply -auto-approve >/dev/null && ~/terraform output -raw seen")
                .strip();
    }

    private void aLaptopCannotDestroy() {
        assertThat(
                        expect(
                                1,
                                "cd app && export TF_DATA_DIR=~/laptop && ~/terraform init >/dev/null && ~/terraform destroy -auto-approve -no-color"))
                .contains("Error acquiring the state lock", "holdpoint-app", "pull request");
    }

    private void onCallAppliesWhileHoldpointIsDown() throws IOException {
        // On-call's clone has not fetched since the apply.
        ada.type("holdpoint wait " + release);
        scaleRoles(0);
        String inputs = ada.type(emergency("holdpoint stack inputs"));
        String plan = found("(?m)^(tofu plan .*)$", inputs);
        assertThat(inputs).doesNotContain("Warning");
        assertThat(ada.type(inputs.replace(
                        plan, "echo yes | " + emergency("force-unlock holdpoint-prod") + plan + " -no-color")))
                .contains("No changes");
        write("app/standby.tf", resource("standby", "promoted"));
        assertThat(ada.type("git add -A && git commit -qm 'Promote the standby' && cd app && " + plan + " -no-color\n"
                        + emergency("apply emergency.tfplan").replace("&& rm emergency.tfplan", "")))
                .contains("1 added, 0 changed, 0 destroyed");
        scaleRoles(1);
    }

    private void scaleRoles(int replicas) {
        admin.run("scale", "deployment", "operator", "attestor", "-n", "holdpoint-system", "--replicas=" + replicas);
        await(
                "the roles have " + replicas + " pods",
                () -> admin.run(
                                        "get",
                                        "pods",
                                        "-n",
                                        "holdpoint-system",
                                        "-l",
                                        "app.kubernetes.io/name in (operator,attestor)",
                                        "-o",
                                        "name")
                                .lines()
                                .count()
                        == 2L * replicas);
    }

    private void theEmergencyComesBackThroughHoldpoint() {
        ada.type(emergency("git cherry-pick"));
        String fix = asAda().post(
                        REPOSITORY + "/pulls",
                        Map.of("head", "emergency", "base", "main", "title", "Promote the standby"))
                .path("number")
                .asText();
        await(
                "the attestor notices the write",
                () -> admin.run("describe", "infrastructurestack", LEAF).contains("ForeignWrite"));
        String requested = ada.attempt(emergency("holdpoint state restore").replace("42", fix))
                .output();
        String takeIn = pullRequest(requested);
        awaitPlan(takeIn, "terraform_data.standby", "Pull request " + fix + " has the outside edits");
        String approve = command(takeIn, "holdpoint approve");
        ben.type(approve);
        cleo.type(approve);
        awaitPlan(fix, "Waiting for approval", "No changes");
        clickApprove(fix, "ben", "cleo");
        awaitMerge(fix);
        aLaptopCannotDestroy();
    }

    /** A block of the page, for this stack and its engine. */
    private String emergency(String words) {
        return emergencies.block(words).replace("prod", LEAF).replace("terraform ", "tofu ");
    }

    private void theNextPlanIsEmpty() {
        branch("next");
        write("app/notes.tf", "# The standby is the primary now.\n");
        String pull = open("Add a note");
        awaitComment(pull, "No changes");
        asAda().send("PATCH", path(pull), Map.of("state", "closed"));
    }

    private void leave() {
        branch("leave");
        String signed = expect(3, page.block("--undo").strip() + " --yes");
        ben.type(found("(?m)^ *(holdpoint settings sign .*)$", signed));
        assertThat(ada.type(found(CUTOVER, signed))).contains("has unlocked it", "Remove these denials");
        assertThat(bucket.keys()).containsOnly("app.tfstate", "network.tfstate");
        assertThat(ada.type("cd app && tofu plan -detailed-exitcode -no-color")).contains("No changes");
    }
}
