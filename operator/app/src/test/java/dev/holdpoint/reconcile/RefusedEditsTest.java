package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an agent pushes after its first version is judged like that: what is refused before a plan has no branch. */
@Tag("slow")
@Tag("release")
class RefusedEditsTest {
    private static final String PUSHED = "refs/heads/agents/more-memory";
    private static final String BRANCH = "refs/heads/holdpoint/agents/more-memory";
    private static final String HOOK =
            "resource \"terraform_data\" \"hook\" {\n  provisioner \"local-exec\" {\n    command = \"id\"\n  }\n}\n";
    private static final String PROGRAM = "data \"external\" \"who\" {\n  program = [\"id\"]\n}\n";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void planned() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
        push("locals { more = 1 }\n");
        world.pushed(PUSHED, Phase.Pending);
        shop.control();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Planning);
        assertThat(branch()).isNotEmpty();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void push(String file) {
        Processes.must(world.clone, "sh", "-ec", "printf '%s' '" + file + "' >shop/more.tf");
        world.commit("claude@agents.shop.example", "More");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:" + PUSHED);
    }

    private String branch() {
        return world.git.atServer("for-each-ref", BRANCH).strip();
    }

    private ChangeStatus refused() {
        shop.control();
        ChangeStatus status = shop.change().getStatus();
        assertThat(status.phase).isEqualTo(Phase.Refused);
        assertThat(branch()).isEmpty();
        return status;
    }

    @Test
    void a_version_that_would_run_code_is_refused_and_has_no_branch() {
        push(HOOK);
        assertThat(refused().findings)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.address).contains("more.tf"));
    }

    @Test
    void whoever_mends_one_thing_and_breaks_another_is_told() {
        push(PROGRAM);
        ChangeStatus first = refused();
        shop.attest();
        push(HOOK);
        ChangeStatus second = refused();
        assertThat(second.round).isEqualTo(first.round + 1);
        assertThat(second.findings.getFirst().rule).isNotEqualTo(first.findings.getFirst().rule);

        shop.attest();
        refused();
        assertThat(shop.change().getStatus().round).as("the same is said once").isEqualTo(second.round);

        push("locals { more = 2 }\n");
        shop.control();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Planning);
        assertThat(branch()).isNotEmpty();
    }
}
