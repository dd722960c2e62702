package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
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
 * A team moves in with its states in a bucket, handles two emergencies in a row, and leaves again, on pods and MinIO. People type the commands of the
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
            onCallAppliesTwoCommitsWhileHoldpointIsDown();
            String first = comeBack("311", "terraform_data.standby", "terraform_data.dns");
            onCallAppliesAgainBeforeTheFirstPullRequestIsMerged(first);
            oneMergeKeepsTheEditsOfBothEmergencies(first, comeBack("312", "terraform_data.standby"));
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

    private void onCallAppliesTwoCommitsWhileHoldpointIsDown() throws IOException {
        ada.link(Path.of(Command.of("sh", "-c", "command -v rm").run().strip()));
        // On-call's clone has not fetched since the apply.
        ada.type("holdpoint wait " + release);
        scaleRoles(0);
        String inputs = ada.type(emergency("holdpoint stack inputs"));
        assertThat(inputs).doesNotContain("Warning");
        paste(inputs);
        write("app/standby.tf", resource("standby", "promoted"));
        assertThat(commitAndApply("Promote the standby", inputs)).contains("1 added, 0 changed, 0 destroyed");
        write("app/dns.tf", resource("dns", "to the standby"));
        assertThat(commitAndApply("Point DNS at the standby", inputs)).contains("1 added, 0 changed, 0 destroyed");
        scaleRoles(1);
    }

    private void onCallAppliesAgainBeforeTheFirstPullRequestIsMerged(String first) throws IOException {
        String inputs = ada.type(emergency("holdpoint stack inputs"));
        assertThat(inputs).contains("names pull request " + first);
        paste(inputs);
        edit("app/standby.tf", "promoted", "resized");
        assertThat(commitAndApply("Resize the standby", inputs)).contains("0 added, 1 changed, 0 destroyed");
    }

    private void paste(String inputs) {
        assertThat(ada.type("export TF_CLI_ARGS=-no-color\necho yes | {\n" + inputs + "}"))
                .contains("successfully unlocked", "No changes");
    }

    private String commitAndApply(String subject, String inputs) {
        return ada.type("export TF_CLI_ARGS=-no-color\ngit add -A && git commit -qm '" + subject + "' && cd app && "
                + found("(?m)^(tofu plan .*)$", inputs) + "\n" + emergency("apply emergency.tfplan"));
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

    /** Returns the number of the emergency's pull request. */
    private String comeBack(String incident, String... inReview) {
        ada.type(emergency("git rebase").replace("311", incident));
        String fix = asAda().post(
                        REPOSITORY + "/pulls",
                        Map.of("head", "incident-" + incident, "base", "main", "title", "Incident " + incident))
                .path("number")
                .asText();
        ada.type(emergency("--undo"));
        awaitBackend("ForeignWrite");
        // The bucket's login is a key of MinIO, and this machine has no AWS CLI.
        String takeIn = pullRequest(ada.type(emergency("holdpoint state restore")
                .replace("42", fix)
                .replace("311", incident)
                .replace(" --aws-profile emergency", "")));
        assertThat(awaitComment(takeIn, "Pull request " + fix + " has the outside edits"))
                .contains(inReview);
        awaitPlan(takeIn, "has the outside edits");
        String approve = command(takeIn, "holdpoint approve");
        ben.type(approve);
        cleo.type(approve);
        ada.type("holdpoint wait " + takeIn);
        awaitBackend("Current");
        return fix;
    }

    private void awaitBackend(String reason) {
        await(
                "the backend's condition is " + reason,
                () -> admin.run(
                                "get",
                                "infrastructurestack",
                                LEAF,
                                "-o",
                                "jsonpath={.status.conditions[?(@.type=='BackendKept')].reason}")
                        .strip()
                        .equals(reason));
    }

    private void oneMergeKeepsTheEditsOfBothEmergencies(String first, String second) {
        // The first pull request alone would set the standby back, and its review names the second emergency.
        awaitComment(first, "resized", "pull request " + second);
        asAda().send("PATCH", path(first), Map.of("state", "closed"));
        awaitPlan(second, "Waiting for approval", "No changes");
        clickApprove(second, "ben", "cleo");
        awaitMerge(second);
        ada.type("holdpoint wait " + second);
        assertThat(ada.type("git fetch -q && git show origin/main:app/standby.tf origin/main:app/dns.tf"))
                .contains("resized", "to the standby");
        Wait.until(
                "stack inputs names no emergency",
                Duration.ofSeconds(60),
                () -> !ada.type(emergency("holdpoint stack inputs")).contains("Warning"));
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
