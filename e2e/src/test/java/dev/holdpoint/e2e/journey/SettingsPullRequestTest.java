package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.install.NewUser;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A colleague and a stack are added by pull request, without a kubeconfig. */
class SettingsPullRequestTest extends OnSharedInstallation {
    @Test
    void a_new_stack_is_added_and_applied_from_one_pull_request() throws IOException {
        ada = new NewUser(ada.home(), ben.kubeconfig(), ada.authority());
        addAStack(ben);
        assertThat(verifyLedger()).contains("order 1 of " + folder + "-dev");
    }

    @Test
    void a_new_approver_approves_the_first_change_of_a_new_stack() throws IOException {
        NewUser installer = ada;
        ada = new NewUser(ada.home(), ben.kubeconfig(), ada.authority());
        String login = installation.unused("dora");
        NewUser dora = site.colleague(login);
        branch(login);
        bothSign("y", "holdpoint roster add " + login + " --sign");
        addAStack(dora);

        assertThat(ada.type("echo y | holdpoint roster remove " + login + " --sign"))
                .contains(login + " leaves the roster", "is in force");
        assertThat(installer.type("holdpoint install ~/holdpoint")).contains("0 settings applied", "stays at version");
        assertThat(verifyLedger()).contains(login, "order 1 of " + folder + "-dev");
    }

    private void addAStack(NewUser approver) throws IOException {
        folder = installation.unused("jobs");
        branch(folder);
        write(folder + "/dev/main.tf", resource("queue", "orders"));
        String pull = open("Add the jobs");
        bothSign("y", command(pull, "holdpoint stack add") + " --sign");
        awaitPlan(pull, "1 to add");
        approver.type(command(pull, "holdpoint approve"));
        awaitMerge(pull);
    }
}
