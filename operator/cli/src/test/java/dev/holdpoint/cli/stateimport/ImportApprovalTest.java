package dev.holdpoint.cli.stateimport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.approval.VoteCommand;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ImportApprovalTest {
    @Test
    void the_printed_command_signs_all_rounds_without_a_question(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork roles = new ShopAtWork(world);
            roles.publish();
            InfrastructureChange first = roles.change();
            InfrastructureChange second = new InfrastructureChange();
            second.getMetadata().setNamespace("agents");
            second.getMetadata().setName("second");
            Processes.must(world.clone, "sh", "-ec", """
    git fetch -q origin holdpoint/agents/more-memory
    git checkout -q FETCH_HEAD
    cd .holdpoint/changes/agents
    cp -R more-memory second
    sed s/more-memory/second/ more-memory/APPROVE.txt >second/APPROVE.txt
    """);
            world.commit("ada", "A second preview");
            Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:refs/heads/holdpoint/agents/second");

            String command = ImportApproval.command(List.of(first, second), world.clone.resolve("shop"));

            Cli signed = Cli.run(
                    new VoteCommand("approve", new TestUser(folder).at(world.now, "")),
                    Pasted.arguments(
                            command, "approve", "--repo=" + world.clone, "--key=" + world.shop.keyFile("ben")));
            assertThat(signed.exit()).as(signed.output()).isZero();
            assertThat(world.git.atServer("tag")).contains("more-memory/r1/ben", "second/r1/ben");
        }
    }
}
