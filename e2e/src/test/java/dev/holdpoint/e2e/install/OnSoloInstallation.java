package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** A journey in which Ada is the only approver, and works on the stack {@code live-dev}. */
abstract class OnSoloInstallation extends OnEmptyCluster {

    void init(String flags) {
        ada.type("holdpoint init ~/holdpoint --approver ada --token-file ~/bot-token --reader-token-file ~/read-token"
                + site.initFlags() + " " + flags);
    }

    /** Adds fields to the stack by a settings pull request, after the one that adds the settings to the repository. */
    void addToTheStack(String fields) throws IOException {
        awaitSettingsInGit();
        branch("settings");
        edit(".holdpoint/settings/stacks/live-dev.yaml", "\nspec:\n", "\nspec:\n" + fields.indent(2));
        String pull = open("Edit the settings of dev");
        assertThat(ada.type("echo y | " + command(pull, "holdpoint settings approve")))
                .contains("is in force");
    }

    /** Ada's agent proposes this {@code main.tf}, and Ada approves its plan. Returns the number of the pull request. */
    String proposeAndApprove(String configuration) {
        ada.type("holdpoint agent kubeconfig agent --out ~/agent.kubeconfig");
        branch("proposal");
        write("live/dev/main.tf", configuration);
        String pull = pullRequest(ada.type(AS_AGENT + " --title 'Edit dev'"));
        awaitPlan(pull, "Waiting for approval");
        clickApprove(pull, "ada");
        return pull;
    }
}
