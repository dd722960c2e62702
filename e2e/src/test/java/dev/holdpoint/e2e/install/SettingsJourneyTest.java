package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two signers administer an installation on pods and Gitea, without a kubeconfig. Branches must be up to date. */
class SettingsJourneyTest extends OnEmptyCluster {
    private static final String QUEUE = "resource \"terraform_data\" \"queue\" {\n  input = \"orders\"\n}\n";
    private static final String API = "resource \"terraform_data\" \"api\" {}\n";

    private NewUser ben;
    private NewUser cleo;

    @Test
    void people_stacks_and_guards_change_by_pull_request() throws IOException {
        onEmptyCluster(API, cluster -> {
            NewUser installer = ada;
            ben = colleague("ben");
            cleo = colleague("cleo");
            gitea.admin()
                    .send("PATCH", REPOSITORY + "/branch_protections/main", Map.of("block_on_outdated_branch", true));
            ada.type(
                    "holdpoint init ~/holdpoint --approver ada,ben --spare-key ~/stick/spare --requires UpToDate --token-file ~/bot-token --reader-token-file ~/read-token"
                            + initFlags(cluster));
            assertThat(ben.type("holdpoint settings sign -f " + ada.home().resolve("holdpoint")))
                    .contains("To sign: ApproverRoster");
            ada.type("holdpoint install ~/holdpoint");
            assertThat(ada.type("holdpoint doctor")).contains("if ben loses").doesNotContain("if ada loses");
            ada = new NewUser(ada.home(), ben.kubeconfig(), ada.authority());
            awaitMerge("1");

            signed("holdpoint roster add cleo");
            applied(open("queue", "live/dev/queue.tf", QUEUE), "2 to add");
            aRootIsAddedRenamedAndRetired();
            aGuardIsAddedAndLifted();
            assertThat(ada.type("echo y | holdpoint roster remove cleo --key ~/stick/spare"))
                    .contains("cleo leaves the roster", "version 3 is in force");

            assertThat(installer.type("holdpoint install ~/holdpoint"))
                    .contains("0 settings applied", "stays at version 3");
            ada.type("holdpoint settings pull ~/holdpoint");
            assertThat(installer.type("holdpoint install ~/holdpoint"))
                    .contains("0 settings applied")
                    .doesNotContain("stays");
            assertThat(ben.type("git fetch -q && holdpoint verify --root $(git config holdpoint.origin.rosterPin)"))
                    .contains("SOUND");
        });
    }

    private void aRootIsAddedRenamedAndRetired() throws IOException {
        String added = open("add", "jobs/dev/main.tf", QUEUE);
        signed(command(added, "holdpoint stack add"));
        applied(added, "1 to add");

        String renamed = open("rename", "git mv jobs batch");
        signed(command(renamed, "holdpoint stack move"));
        applied(renamed, "No changes");

        String emptied = open("empty", "batch/dev/main.tf", "terraform {}\n");
        applied(emptied, "1 to destroy");

        String deleted = open("delete", "git rm -qr batch");
        signed(command(deleted, "holdpoint stack retire"));
        Wait.until(
                "the deletion may be merged",
                STEP,
                () -> asAda().get(REPOSITORY + "/commits/" + head(deleted) + "/status")
                        .path("state")
                        .asText()
                        .equals("success"));
        assertThat(admin.run(
                        "get",
                        "sstate",
                        "jobs-dev",
                        "-n",
                        "holdpoint-state",
                        "-o",
                        "jsonpath={.status.current.digest}"))
                .isNotBlank();
    }

    private void aGuardIsAddedAndLifted() throws IOException {
        String guard = open("guard", ".holdpoint/settings/guards/queue.yaml", """
    apiVersion: holdpoint.dev/v1alpha1
    kind: DeletionGuard
    metadata: {name: queue}
    spec:
      version: 1
      stack: live-dev
      addresses: [terraform_data.queue]
    """);
        bothSign("y", command(guard, "holdpoint settings approve"));

        String removal = open("remove", "git rm -q live/dev/queue.tf");
        String lift = command(removal, "holdpoint guard lift");
        bothSign("terraform_data.queue", lift);
        assertThat(ada.type(lift)).contains("The lift is in force");
        say(removal, "/holdpoint plan");
        awaitComment(removal, "critical", "holdpoint approve");
        say(removal, "/holdpoint help");
        awaitComment(removal, "/holdpoint why", "/holdpoint cancel");
        say(removal, "/holdpoint cancel");
        awaitComment(removal, "The change is withdrawn");
    }

    private NewUser colleague(String login) throws IOException {
        NewUser user = new NewUser(
                Files.createDirectory(ada.home().resolveSibling(login)),
                ada.home().resolve("no-kubeconfig"),
                ada.authority());
        user.link(ada.home().resolve("bin/holdpoint"));
        user.signUp(gitea, ExampleShop.REPOSITORY, login);
        return user;
    }

    private void signed(String draft) {
        bothSign("y", draft + " --sign");
    }

    /** Ada runs the command, and Ben the one that it prints. */
    private void bothSign(String answer, String command) {
        Command.Result first = ada.attempt("echo " + answer + " | " + command);
        assertThat(first.exit()).as(first.output()).isEqualTo(3);
        String pull = found("holdpoint settings approve (\\d+)", first.output());
        awaitComment(pull, "1 more signature");
        assertThat(ben.type("echo " + answer + " | holdpoint settings approve " + pull))
                .contains("is in force");
    }

    private String command(String pull, String start) {
        awaitComment(pull, start);
        return found("(" + start + "[^`\n]*)", String.join("\n", comments(pull)));
    }

    private void say(String pull, String text) {
        asAda().post(REPOSITORY + "/issues/" + pull + "/comments", Map.of("body", text));
    }

    private String open(String branch, String file, String text) throws IOException {
        ada.type("git checkout -q main && git pull -q");
        Files.createDirectories(ada.checkout().resolve(file).getParent());
        Files.writeString(ada.checkout().resolve(file), text);
        return open(branch, "git add -A");
    }

    private String open(String branch, String edit) {
        ada.type("git checkout -q main && git pull -q && git checkout -q -b " + branch + " && " + edit
                + " && git commit -qm " + branch + " && git push -q origin " + branch);
        return asAda().post(REPOSITORY + "/pulls", Map.of("head", branch, "base", "main", "title", branch))
                .path("number")
                .asText();
    }

    /** The new colleague approves. */
    private void applied(String pull, String plan) {
        awaitPlan(pull, plan);
        cleo.type(command(pull, "holdpoint approve"));
        awaitMerge(pull);
    }
}
