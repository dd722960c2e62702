package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Ada removes a file from her pull request while it is being applied. */
class TakenBackTest extends OnSharedInstallation {
    @Test
    void the_comments_commands_lead_to_the_removal() throws IOException {
        takeStacks("undo");
        String removed = folder + "/dev/extra.tf";
        write(folder + "/dev/slow.tf", HeldApply.resource("slow", HeldApply.UNTIL_RELEASED));
        write(removed, resource("extra", "v1"));
        String pull = open("Add two resources");
        approve(pull, "3 to add");
        awaitComment(pull, "**Applying**");
        ada.type("git pull -q --ff-only && git rm -q " + removed + " && git commit -qm 'Drop one' && git push -q");
        String pushed = ada.type("git rev-parse HEAD").strip();
        await("the pull request has the removal", () -> head(pull).equals(pushed));
        HeldApply.await(admin).release();

        String comment = awaitComment(pull, "takes back applied edits", removed);
        await(
                "the status fails",
                () -> commitStatus(pull).path("state").asText().equals("failure"));
        assertThat(ada.type("holdpoint state show " + stack)).contains("terraform_data.extra");

        ada.type(found("(?s)```sh\n(.*?)```", comment).strip());
        apply(pull, "0 to add, 0 to change, 1 to destroy", "terraform_data.extra");
        assertThat(ada.type("git fetch -q && git ls-tree --name-only origin/main:" + folder + "/dev")
                        .lines())
                .containsExactly("main.tf", "slow.tf");
        assertThat(ada.type("holdpoint state show " + stack))
                .contains("time_sleep.slow")
                .doesNotContain("terraform_data.extra");
    }
}
