package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.runner.Tofu;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stack gets its existing state, and then an agent's first change. */
@Order(2)
class FirstChangeTest extends OnSharedInstallation {
    @Test
    void a_state_is_imported_and_a_revised_change_is_applied_to_it(@TempDir Path laptop) throws IOException {
        takeStacks("first");
        Files.copy(ada.checkout().resolve(file), laptop.resolve("main.tf"));
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        Path pulled = Files.writeString(laptop.resolve("pulled"), Tofu.run(laptop, "state", "pull"));

        String imported = pullRequest(ada.type("holdpoint state import " + stack + " - <" + pulled));
        approve(imported, "No changes", "tier high");
        awaitComment(imported, "**Applied**");
        assertThat(ada.type("holdpoint state pull " + stack)).isEqualToIgnoringWhitespace(Files.readString(pulled));

        String pull = proposeAndRevise();
        awaitPlan(pull, "0 to add, 1 to change", "= \"v1\"", "= \"v3\"");
        clickApprove(pull, "ada");
        awaitComment(pull, "voter-in-chain");
        assertThat(state("lastOrder")).as("the agent's owner approves nothing").isEqualTo("1");
        clickApprove(pull, "cleo");
        awaitMerge(pull);

        assertThat(onMain(file)).isEqualTo(resource("api", "v3"));
        assertThat(ada.type("holdpoint state pull " + stack)).contains("\"v3\"", state("lineage"));
        assertThat(pulled).content().contains(state("lineage"));
        assertThat(verifyLedger()).contains("order 2 of " + stack);
    }

    private String proposeAndRevise() throws IOException {
        edit(file, "v1", "v2");
        String first = ada.type(AS_AGENT + " --title 'Deploy the API'");
        String change = found("Change: holdpoint-agents/(\\S+)", first);
        assertThat(ada.type(AS_AGENT))
                .as("the same edits keep their change")
                .contains("Change: holdpoint-agents/" + change);

        edit(file, "v2", "v3");
        String revised = ada.type(AS_AGENT);
        assertThat(revised).contains("it replaces " + change);
        assertThat(pullRequest(revised)).isEqualTo(pullRequest(first));
        return pullRequest(revised);
    }
}
