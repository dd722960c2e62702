package dev.holdpoint.cli.propose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another {@code propose} on a branch revises its change, whichever stacks the edits are in now. */
final class RevisedStacksTest extends OnAgentCheckout {
    @BeforeEach
    void addAStackAndAForge() throws IOException {
        Files.writeString(Files.createDirectory(origin.resolve("dns")).resolve("main.tf"), OLD);
        shell(origin, "git add -A && git commit -qm 'Add dns'");
        shell(agent, "git pull -q");
        ChangeRepository repository = server.client()
                .resources(ChangeRepository.class)
                .withName("infra")
                .get();
        repository.getSpec().forge = new ForgeSpec();
        repository.getSpec().forge.type = ForgeType.Gitea;
        server.client().resource(repository).update();
        server.client().resources(InfrastructureStack.class).withName("shop").delete();
        for (String name : List.of("dns", "shop")) {
            InfrastructureStack stack = new InfrastructureStack();
            stack.getMetadata().setName(name);
            stack.setSpec(new StackSpec());
            stack.getSpec().repository = "infra";
            stack.getSpec().path = name;
            stack.getSpec().capabilities = new CapabilitiesSpec();
            server.client().resource(stack).create();
        }
    }

    @Test
    void a_revision_may_edit_one_more_stack() throws IOException {
        Files.writeString(agent.resolve("shop/main.tf"), block("new"));
        InfrastructureChange first = proposed("One");
        Files.writeString(agent.resolve("dns/main.tf"), block("new"));

        InfrastructureChange second = proposed("Both");

        assertRevises(second, first);
        assertThat(edits(second)).containsExactly("Replace dns/main.tf", "Replace shop/main.tf");
    }

    @Test
    void a_revision_may_drop_the_edits_of_the_stack_that_the_change_names() throws IOException {
        Files.writeString(agent.resolve("shop/main.tf"), block("new"));
        Files.writeString(agent.resolve("dns/main.tf"), block("new"));
        InfrastructureChange first = proposed("Both");
        assertThat(first.getSpec().stacks).containsExactly("dns");
        shell(agent, "git checkout -q dns");

        InfrastructureChange second = proposed("One");

        assertRevises(second, first);
        assertThat(edits(second)).containsExactly("Replace shop/main.tf");
    }

    private static void assertRevises(InfrastructureChange newer, InfrastructureChange older) {
        assertThat(newer.getSpec().supersedes).isEqualTo(older.getMetadata().getName());
        assertThat(newer.getSpec().stacks).isEqualTo(older.getSpec().stacks);
    }
}
