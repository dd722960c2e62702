package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ModuleSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.runner.ApplyGate.Opening;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A module of another repository, at the commit that people signed for, from the change to the engine's start. */
@Tag("slow")
@Tag("release")
class SharedModuleTest {
    private static final String SOURCE = ShopPlanFile.MODULE_SOURCE;
    private static final RepoPath MAIN = new RepoPath("shop/.holdpoint/modules/net/main.tf");

    @TempDir
    private Path folder;

    private ShopWorld world;
    private Path elsewhere;

    @BeforeEach
    void a_stack_that_calls_it() throws IOException {
        world = new ShopWorld(folder);
        elsewhere = Files.createDirectory(folder.resolve("net"));
        Processes.must(elsewhere, "git", "init", "-q", "-b", "main");
        commit("locals {}\n");
        Processes.must(elsewhere, "git", "tag", "v1.2.0");
        Files.writeString(world.clone.resolve("shop/main.tf"), "module \"net\" {\n  source = \"" + SOURCE + "\"\n}\n");
        world.commit("ada", "Call a module");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** Somebody commits to the module's own repository. */
    private String commit(String main) throws IOException {
        Files.writeString(elsewhere.resolve("main.tf"), main);
        Processes.must(
                elsewhere, "sh", "-c", "git add -A && git -c user.name=x -c user.email=x@net.example commit -qm x");
        return head();
    }

    private String head() {
        return Processes.must(elsewhere, "git", "rev-parse", "HEAD").strip();
    }

    /** A platform engineer brings what is there now into the stack's repository. */
    private void bring() {
        Processes.must(elsewhere, "git", "push", "-qf", world.git.server.toString(), "HEAD:refs/heads/modules/net");
    }

    /** Two people sign a stack that lists the module at this commit. */
    private void list(String commit) {
        ModuleSpec module = new ModuleSpec();
        module.name = "net";
        module.source = SOURCE;
        module.commit = commit;
        InfrastructureStack stack = world.ports().settings().stack(Shop.STACK).orElseThrow();
        stack.setSpec(world.shop.stack(stack.getSpec().version + 1).getSpec());
        stack.getSpec().modules = List.of(module);
        world.git.append(world.shop.settings(stack, "ada", "ben"));
        world.kube.client().resource(stack).update();
    }

    private void refusedFor(String... words) {
        assertThat(found().source())
                .isInstanceOfSatisfying(
                        SourceStatus.Refused.class,
                        refused -> assertThat(refused.findings())
                                .singleElement()
                                .asString()
                                .contains(words));
    }

    private ChangeBranch.Found found() {
        InfrastructureChange change = world.change(Phase.Open);
        world.branch(change);
        return world.branches().of(world.context(change));
    }

    @Test
    void it_is_planned_approved_and_applied_with_the_stacks_own_files() {
        list(head());
        bring();
        ShopAtWork shop = new ShopAtWork(world);
        shop.approve();
        shop.name(ShopAtWork.POD);

        assertThat(shop.assignment().files())
                .containsKeys("shop/main.tf", MAIN.text(), "shop/.holdpoint/modules/modules.json");
        assertThat(shop.open(shop.assignment())).isInstanceOf(Opening.Go.class);
    }

    @Test
    void a_stack_that_does_not_list_it_is_refused() {
        bring();

        refusedFor("scan-module-source", "does not list it");
    }

    @Test
    void a_tag_and_a_branch_that_move_change_nothing() throws IOException {
        list(head());
        commit("resource \"terraform_data\" \"x\" {\n provisioner \"local-exec\" {}\n}\n");
        Processes.must(elsewhere, "git", "tag", "-f", "v1.2.0");
        bring();

        assertThat(found().standing().orElseThrow().tree().files().get(MAIN))
                .isEqualTo("locals {}\n".getBytes(StandardCharsets.UTF_8));
    }

    /** Else it would be there for whoever happened to fetch it once. */
    @Test
    void a_commit_that_no_branch_holds_waits_for_a_platform_engineer() {
        list(head());

        assertThatThrownBy(this::found)
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("git push origin " + head() + ":refs/heads/modules/net");
    }

    @Test
    void a_link_in_it_refuses_the_change() throws IOException {
        Files.createSymbolicLink(elsewhere.resolve("passwd"), Path.of("/etc/passwd"));
        list(commit("locals {}\n"));
        bring();

        refusedFor("tree-not-a-file", ".holdpoint/modules/net/passwd");
    }

    /** What was approved with the commit before is approved no more. */
    @Test
    void another_commit_is_a_new_round() throws IOException {
        list(head());
        bring();
        ShopAtWork shop = new ShopAtWork(world);
        shop.approve();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);

        list(commit("locals { a = 1 }\n"));
        bring();
        // The role remembers settings for a moment, unless a watch tells it; another one knows none.
        new ShopAtWork(world).control();

        assertThat(shop.change().getStatus().round).isEqualTo(2);
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Planning);
    }
}
