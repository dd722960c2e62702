package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** An agent plans a draft with the CLI, corrects it, and only then calls reviewers. */
class AgentDraftTest extends OnSharedInstallation {
    @Test
    void reviewers_get_the_plan_of_the_corrected_draft() throws IOException {
        takeStacks("draft");
        edit(file, "input = \"v1\"", "inptu = \"v2\"");
        Command.Result typo = ada.attempt(AS_AGENT + " --draft --title 'Deploy v2'");
        assertThat(typo.ok()).isFalse();
        assertThat(typo.output()).contains("inptu");

        edit(file, "inptu", "input");
        String draft = ada.type(AS_AGENT);
        String pull = pullRequest(draft);
        assertThat(draft).contains("terraform_data.api", "\"v2\"");
        expectFailure(pull);
        awaitComment(pull, "Planned as a draft");
        assertThat(reviewRequests(pull)).isEmpty();

        ada.type(found("(holdpoint ready [^`\n]*)", draft).replaceFirst(" --kubeconfig \\S+", "") + AGENT);
        await("reviewers are called", () -> reviewRequests(pull).size() >= 2);
        apply(pull, "1 to add");

        assertThat(reviewRequests(pull)).containsExactlyInAnyOrder("ben", "cleo");
        assertThat(admin.run(
                                "get",
                                "ichg",
                                found("Change: holdpoint-agents/(\\S+)", draft),
                                "-n",
                                "holdpoint-agents",
                                "-o",
                                "jsonpath={.status.round}")
                        .strip())
                .as("the draft's plan is kept")
                .isEqualTo("1");
        await(
                "the inventory has the API",
                () -> ada.attempt("holdpoint resources " + stack + AGENT)
                        .output()
                        .contains("terraform_data.api"));
    }
}
