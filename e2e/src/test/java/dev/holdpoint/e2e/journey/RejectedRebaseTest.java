package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

/** A signed rejection outlasts another apply and a rebase, and ends with the command that the comment prints. */
class RejectedRebaseTest extends OnSharedInstallation {
    @Test
    void one_click_does_not_apply_a_rejected_change_after_its_rebase() throws IOException {
        takeStacks("rejected");
        write(folder + "/dev/unwanted.tf", resource("unwanted", "no"));
        String pull = open("Add what Ben does not want");
        awaitPlan(pull, "terraform_data.unwanted");
        assertThat(ben.type(command(pull, "holdpoint approve").replace("approve", "reject")))
                .contains("reject signed and pushed");
        awaitComment(pull, "`ben` rejected this pull request");

        branch(folder + "-other");
        write(folder + "/dev/other.tf", resource("other", "yes"));
        apply(propose("Add another resource"), "terraform_data.other");

        ada.type("git checkout -qf " + folder
                + " && git clean -fdq && git fetch -q && git rebase -q origin/main && git push -qf");
        awaitComment(pull, "**Rejected earlier, waiting for approval**", "`ben` rejected an earlier revision");
        clickApprove(pull, "cleo");
        await(
                "Cleo's click is recorded",
                () -> verified().contains("cleo: approve holdpoint-agents/pr-" + pull + "-2-"));
        assertThat(awaitComment(pull, "**Rejected earlier, waiting for approval**"))
                .contains("Nothing is applied until they approve");
        assertThat(verified()).doesNotContainPattern("approved +holdpoint-agents/pr-" + pull + "-");

        ben.type(command(pull, "holdpoint withdraw " + pull) + " --plan "
                + found("--plan ([0-9a-f]+)", command(pull, "holdpoint approve ")));
        awaitMerge(pull);
        assertThat(verifyLedger()).contains("ben withdrew their rejection");
    }

    private String verified() {
        try {
            return verifyLedger();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
