package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A rejection outlasts a rebase and the merge of staging's part, and ends with the commands that the comment prints. */
class RejectedChangeTest extends OnSharedInstallation {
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

    @Test
    void an_edit_that_is_rejected_during_its_soak_stays_out_of_production() throws IOException {
        takeStacks("several");
        String module = folder + "/modules/service/main.tf";
        String production = folder + "-prod";
        edit(module, "512", "1024");
        String first = open("More memory");
        awaitPlan(first, "One approval covers all plans", "memory = 1024");
        ben.type(command(first, "holdpoint approve"));
        clickApprove(first, "cleo");
        awaitMerge(first);

        branch(folder + "-soak");
        edit(
                ".holdpoint/settings/stacks/" + production + ".yaml",
                "\nspec:\n",
                "\nspec:\n  staging: {stack: " + stack + ", soak: 1m}\n");
        bothSign("y", command(open("Soak in dev first"), "holdpoint settings approve"));

        branch(folder + "-unwanted");
        edit(module, "1024", "65536");
        String rejected = open("Far too much memory");
        awaitPlan(rejected, "One approval covers all plans", "65536");
        clickApprove(rejected, "cleo");
        gitea.user("ben")
                .review(path(rejected), "REQUEST_CHANGES", awaitPlan(rejected, "follow-up for 1 stack"), "Too much.");
        awaitComment(rejected, "`ben` rejected this pull request", "already on the base branch");
        assertThat(onMain(module)).contains("65536");

        branch(folder + "-harmless");
        write(folder + "/prod/api.tf", resource("api", "v1"));
        String harmless = propose("Add the API");
        String blocked = awaitComment(
                harmless,
                "`ben` rejected pull request " + rejected + ", whose edit is on the base branch and in this plan");
        clickApprove(harmless, "cleo");
        await(
                "Cleo's click is recorded",
                () -> comments(harmless).stream().anyMatch(it -> it.contains("Rejected earlier"))
                        && ada.type("holdpoint why " + harmless).contains("cleo: approve"));
        assertThat(ada.type("holdpoint why " + harmless)).contains("ben rejected pull request " + rejected);

        ada.type("git clean -fdq && " + found("(?s)```sh\n( *git fetch.*?)\n *```", blocked));
        String revert = asAda().post(
                        REPOSITORY + "/pulls",
                        Map.of(
                                "head",
                                ada.type("git branch --show-current").strip(),
                                "base",
                                "main",
                                "title",
                                "Revert"))
                .path("number")
                .asText();
        awaitPlan(revert, "One approval covers all plans");
        clickApprove(revert, "cleo");
        awaitMerge(revert);
        apply(harmless, "**Waiting for approval", "1 to add, 0 to change");

        assertThat(ada.type("holdpoint state pull " + production))
                .contains("\"v1\"", "1024")
                .doesNotContain("\"memory\":65536", "\"memory\": 65536");
        assertThat(onMain(module)).contains("1024");
        comment("ben", rejected, "/holdpoint cancel");
        awaitComment(rejected, "The change is withdrawn");
        verifyLedger();
    }

    private String verified() {
        try {
            return verifyLedger();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
