package dev.holdpoint.cli.approval;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.follow.StatusCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.testing.GitShop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that a waiting change prints, run as printed against the real operator and attestor, without a terminal. */
@Tag("slow")
@Tag("release")
final class PastedCommandsTest {
    private static final String CHANGE = "agents/more-memory";
    private static final String READ = "locals { key = file(uuidv5(\"url\", local.name)) }\nlocals { name = \"%s\" }\n";

    private ShopWorld world;
    private ShopAtWork roles;
    private BaseBranchShop people;
    private TestUser ada;
    private Path kubeconfig;

    @BeforeEach
    void waitForPermission(@TempDir Path folder) throws IOException {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
            }
        };
        world = new ShopWorld(git);
        ada = new TestUser(folder.resolve("ada")).withKey(world.shop.keyFile("ada"), "id_ed25519");
        kubeconfig = StateCli.on(world.kube, folder).kubeconfig();
        roles = new ShopAtWork(world);
        people = new BaseBranchShop(world, roles);
        people.recordApply();
        people.push("ben", "shop/read.tf", READ.formatted("a.txt"));
        world.change(Phase.Pending);
        roles.control();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private String status() {
        return Cli.run(new StatusCommand(), CHANGE, "--kubeconfig", kubeconfig.toString())
                .output();
    }

    private String comment(Optional<String> review, int limit) {
        return new PullRequestText(roles.change()).comment("", review, "", "", limit);
    }

    private Cli allow(String printed, String typed) {
        return Cli.run(
                new AllowCommand(ada.at(world.now, typed)),
                Pasted.arguments(printed, "allow", "--repo=" + world.clone, "--kubeconfig=" + kubeconfig));
    }

    @Test
    void the_printed_commands_allow_and_then_approve() {
        String comment = comment(Optional.empty(), 60_000);
        assertThat(Pasted.arguments(status(), "allow")).isEqualTo(Pasted.arguments(comment, "allow"));
        assertThat(allow(comment, "").output())
                .containsSubsequence("+locals { more = 1 }", "shop/read.tf:1", "Allowed as ada");
        roles.publishRound();
        assertThat(allow(comment, "").output())
                .as("again, below the review's commit")
                .contains("Allowed as ada", "/ada_2");

        String[] approve = Pasted.arguments(status(), "approve");
        Optional<String> review = Optional.of(people.review());

        assertThat(List.of(review.get(), comment(review, 60_000), comment(review, 1000)))
                .allSatisfy(text ->
                        assertThat(text).containsOnlyOnce("\nholdpoint approve " + String.join(" ", approve) + "\n"));
        Cli approved = Cli.run(
                new VoteCommand("approve", ada.at(world.now, "")),
                Pasted.arguments(status(), "approve", "--repo=" + world.clone));
        assertThat(approved.exit()).as(approved.output()).isZero();
        roles.attest();
        assertThat(roles.change().getStatus().approvals).isEqualTo("1/2");
    }

    @Test
    void only_an_eligible_person_allows_and_only_the_commit_that_they_read() {
        String old = status();
        people.push("ben", "shop/read.tf", READ.formatted("b.txt"));
        roles.control();

        assertThat(allow(old, "y\n").output()).contains("the change is not at commit");
        assertThat(allow("holdpoint allow " + CHANGE, "").output())
                .contains("nothing was pushed", "--commit " + roles.change().getStatus().permission.commit);
        assertThat(allow("holdpoint allow " + CHANGE + " --key " + world.shop.keyFile("ben"), "y\n")
                        .output())
                .contains("ben may not approve this change", "Ask ada");
        assertThat(world.git.atServer("tag", "-l")).isEmpty();
    }

    @Test
    void an_approver_needs_no_cluster() throws IOException {
        Files.delete(kubeconfig);
        assertThat(allow("holdpoint allow " + CHANGE, "y\n").output())
                .contains("capabilities cannot be listed", "Allowed as ada");
        roles.control();
        assertThat(roles.change().getStatus().permission.allowedBy).isEqualTo("ada");
    }
}
