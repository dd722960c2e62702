package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.install.NewUser;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two signers administer an installation on pods and Gitea, without a kubeconfig. Branches must be up to date. */
class SettingsJourneyTest extends OnEmptyCluster {
    private static final String QUEUE = "resource \"terraform_data\" \"queue\" {\n  input = \"orders\"\n}\n";
    private static final String API = "resource \"terraform_data\" \"api\" {}\n";

    private NewUser ben;
    private NewUser cleo;

    @Test
    void people_and_stacks_change_by_pull_request() throws IOException {
        onEmptyCluster(API, cluster -> {
            NewUser installer = ada;
            ben = site.colleague("ben");
            cleo = site.colleague("cleo");
            protect("main", Map.of("block_on_outdated_branch", true));
            ada.type(
                    "holdpoint init ~/holdpoint --approver ada,ben --spare-key ~/stick/spare --requires UpToDate --token-file ~/bot-token --reader-token-file ~/read-token"
                            + site.initFlags());
            assertThat(ben.type("holdpoint settings sign -f " + ada.home().resolve("holdpoint")))
                    .contains("To sign: ApproverRoster");
            ada.type("holdpoint install ~/holdpoint");
            assertThat(ada.type("holdpoint doctor")).contains("if ben loses").doesNotContain("if ada loses");
            ada = new NewUser(ada.home(), ben.kubeconfig(), ada.authority());
            awaitSettingsInGit();

            signed("holdpoint roster add cleo");
            applied(open("queue", "live/dev/queue.tf", QUEUE), "2 to add");
            aRootIsAddedRenamedAndRetired();
            commentsHelpAndCancel();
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
        await(
                "the deletion may be merged",
                () -> commitStatus(deleted).path("state").asText().equals("success"));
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

    private void signed(String draft) throws IOException {
        bothSign("y", draft + " --sign");
    }

    /** The new colleague approves. */
    private void applied(String pull, String plan) {
        awaitPlan(pull, plan);
        cleo.type(command(pull, "holdpoint approve"));
        awaitMerge(pull);
    }

    private void commentsHelpAndCancel() {
        String removal = open("remove", "git rm -q live/dev/queue.tf");
        awaitPlan(removal, "1 to destroy");
        comment("ada", removal, "/holdpoint help");
        awaitComment(removal, "/holdpoint why", "/holdpoint cancel");
        comment("ada", removal, "/holdpoint cancel");
        awaitComment(removal, "The change is withdrawn");
    }

    private String open(String branch, String file, String text) {
        branch(branch);
        write(file, text);
        return open(branch);
    }

    private String open(String branch, String edit) {
        branch(branch);
        ada.type(edit);
        return open(branch);
    }
}
