package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.approval.VoteCommand;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RejectionAfterEndTest {
    @Test
    void a_rejection_that_comes_after_the_end_is_not_reported_as_done(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork shop = new ShopAtWork(world);
            shop.publish();
            world.git.append(ShopWorld.withdrawn(ShopWorld.UID));
            StringWriter said = new StringWriter();

            int exit = new CommandLine(new VoteCommand(
                            "reject",
                            new UserSession(Map.of(), ShopWorld.CLOCK, new BufferedReader(new StringReader("")))))
                    .setErr(new PrintWriter(said, true))
                    .execute(
                            "agents/more-memory",
                            "--as",
                            "ada",
                            "--repo",
                            world.clone.toString(),
                            "--key",
                            world.shop.keyFile("ada").toString(),
                            "--plan",
                            shop.change().getStatus().plan.digest);

            assertThat(said.toString()).contains("has ended meanwhile", "reject that one");
            assertThat(exit).isEqualTo(Exit.REFUSED);
        }
    }
}
