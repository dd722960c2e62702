package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** An agent edits a module that two stacks use. */
class SharedEditTest extends OnSharedInstallation {
    @Test
    void one_review_applies_both_stacks_and_merges_once() throws IOException {
        takeStacks("several");
        String start = ada.type("git rev-parse HEAD").strip();
        String module = folder + "/modules/service/main.tf";
        edit(module, "512", "1024");

        String proposed = ada.type(AS_AGENT + " --title 'More memory'");
        String change = "ichg/" + found("Change: holdpoint-agents/(\\S+)", proposed);
        String pull = pullRequest(proposed);
        await("Ben is asked to review", () -> reviewRequests(pull).contains("ben"));
        awaitPlan(pull, "One approval covers all plans", "memory = 1024");
        // The first plan of a production stack is tier high.
        ben.type(command(pull, "holdpoint approve"));
        clickApprove(pull, "cleo");
        awaitMerge(pull);

        admin.run("wait", change, "-n", "holdpoint-agents", "--for=condition=Ready", "--timeout=100s");
        assertThat(admin.run(
                                "get",
                                change,
                                "-n",
                                "holdpoint-agents",
                                "-o",
                                "jsonpath={.status.phase}{range .status.members[*]} {.stack}={.phase}{end}")
                        .strip()
                        .split(" "))
                .containsExactlyInAnyOrder("Superseded", stack + "=Applied", folder + "-prod=Applied");
        assertThat(onMain(module)).isEqualTo(Files.readString(ada.checkout().resolve(module)));
        assertThat(ada.type("git log --first-parent --oneline " + start + "..origin/main"))
                .hasLineCount(1);
    }
}
