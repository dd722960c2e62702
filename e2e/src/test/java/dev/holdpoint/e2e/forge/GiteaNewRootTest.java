package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.ports.forge.Forge;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A pull request adds a root module, on a real Gitea and with the real engine. */
@ExtendWith(GiteaExtension.class)
final class GiteaNewRootTest extends OnSeveralStacks {
    private static final String RESOURCE = "resource \"terraform_data\" \"queue\" {}\n";

    GiteaNewRootTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    private String propose() throws Exception {
        install(false, settings -> {});
        String commit = cloneAs("dora")
                .commit("queue/main.tf", "\uFEFFmodule \"part\" {\r\n  source = \"./part\"\r\n}\r\n")
                .commit("queue/part/main.tf", RESOURCE)
                .commit("queue/modules/unused/main.tf", RESOURCE)
                .commit("queue/examples/small/main.tf", RESOURCE)
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "Add a queue", "It is needed.");
        awaitStatus(commit, Forge.CommitStatus.State.PENDING);
        return commit;
    }

    private void awaitStatus(String commit, Forge.CommitStatus.State state) throws Exception {
        stacks.workUntil("the status " + state, () -> hosted.status(commit).equals(Optional.of(state)));
    }

    @Test
    void it_gets_the_command_and_is_planned_once_the_stack_exists() throws Exception {
        String commit = propose();
        assertThat(hosted.comments(number))
                .singleElement()
                .asString()
                .contains("`queue`\n", "\nholdpoint init .", " --commit " + commit + "\n")
                .doesNotContain("queue/");

        stacks.addStack("queue", stack -> {
            stack.capabilities = new CapabilitiesSpec();
            stack.capabilities.baseline = git("rev-parse", "main");
        });
        awaitReviews(BRANCH, 1, List.of("queue"));
        assertThat(hosted.comments(number).getFirst()).contains("has a stack now");
        approve("carl");
        awaitMerge();
        assertThat(stacks.state("queue")).contains("module.part");
    }

    @Test
    void a_withdrawal_lets_it_merge_without_a_stack() throws Exception {
        String commit = propose();
        hosted.comment("dora", number, "/holdpoint withdraw");
        awaitStatus(commit, Forge.CommitStatus.State.SUCCESS);
        assertThat(stacks.changes()).isEmpty();
    }
}
