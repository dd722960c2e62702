package dev.holdpoint.reconcile.edits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.settings.RecordedStack;
import dev.holdpoint.testing.Processes;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a merge costs the stacks and changes that it does not concern. */
class StackPathsTest {
    @TempDir
    private Path folder;

    private ShopWorld world;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private String merge(InfrastructureChange change, String script) {
        Processes.must(world.clone, "sh", "-c", script);
        world.commit("ada", "An edit");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
        return world.context(change).baseHead();
    }

    @Test
    void a_stack_is_parsed_again_only_after_a_merge_that_touches_what_it_read() {
        InfrastructureChange change = world.change(Phase.Pending);
        ChangeContext context = world.context(change);
        AtomicInteger listings = new AtomicInteger();
        Repository counting = (Repository) Proxy.newProxyInstance(
                Repository.class.getClassLoader(), new Class<?>[] {Repository.class}, (self, method, arguments) -> {
                    listings.addAndGet(method.getName().equals("tree") ? 1 : 0);
                    return method.invoke(context.repository(), arguments);
                });
        RecordedStack shop =
                RecordedStack.besides("", context.history().proven()).getFirst();
        StackPaths paths = new StackPaths();
        paths.used(counting, shop, context.baseHead());
        assertThat(listings.getAndSet(0)).isPositive();

        String unrelated = merge(change, "mkdir lib && echo 'locals {}' >lib/main.tf");
        assertThat(paths.used(counting, shop, unrelated).contains("lib/main.tf"))
                .isFalse();
        assertThat(listings).hasValue(0);

        String calling = merge(change, "echo 'module \"lib\" { source = \"../lib\" }' >shop/lib.tf");
        assertThat(paths.used(counting, shop, calling).contains("lib/main.tf")).isTrue();
        assertThat(paths.used(counting, shop, unrelated).contains("lib/main.tf"))
                .isFalse();
        assertThat(RecordedStack.besides("", world.context(change).history().proven())
                        .getFirst())
                .isSameAs(shop);
    }

    @Test
    void a_merge_concerns_a_reviewed_change_only_through_its_inputs() {
        InfrastructureChange change = world.change(Phase.AwaitingApproval);
        world.branch(change);
        ChangeBranch branches = world.branches();
        assertThat(branches.interests().concerns(change, Set.of("other/main.tf")))
                .as("not checked yet")
                .isTrue();

        branches.of(world.context(change));

        assertThat(branches.interests().concerns(change, Set.of("other/main.tf")))
                .isFalse();
        assertThat(branches.interests().concerns(change, Set.of("other/main.tf", "shop/new.tf")))
                .isTrue();
        change.getStatus().phase = Phase.Applied;
        assertThat(branches.interests().concerns(change, Set.of("other/main.tf")))
                .isTrue();
    }
}
