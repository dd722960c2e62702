package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateUnlockCommand;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.docs.Terminal;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What {@code docs/operate/two-person-operations.md} says, word for word: kubectl, and no permission but the group's own. */
@ExtendWith(ClusterExtension.class)
class TwoPeopleTest {
    private static final String GROUP = "holdpoint-breakglass";

    private TestCluster test;
    private DocPage page;
    private Terminal terminal;
    private Path ada;
    private Path ben;

    @BeforeEach
    void people(TestCluster test, @TempDir Path folder) {
        this.test = test;
        page = DocPage.of(test.root(), "docs/operate/two-person-operations.md");
        terminal = Terminal.in(folder, test.kubectl());
        ada = test.cluster().kubeconfig(ClientIdentity.of("ada@example.com", GROUP));
        ben = test.cluster().kubeconfig(ClientIdentity.of("ben@example.com", GROUP));
    }

    /** The commands of the block that has this in it, about an object of this test's own. */
    private List<String> commands(String words, String its, String own) {
        return page.commands(words).stream()
                .map(line -> line.replace(its + " ", own + " "))
                .toList();
    }

    private void denied(Path who, String typed, String rule) {
        Command.Result result = terminal.attempt(who, typed);
        assertThat(result.ok()).as(result.output()).isFalse();
        assertThat(result.output()).contains("holdpoint/" + rule + ": ");
    }

    @Test
    void a_lock_is_freed_by_two() {
        String stack = "stuck-" + System.nanoTime();
        test.stack(stack);
        hold(stack);
        List<String> look = commands("{.status.lock}", "sstate shop", "sstate " + stack);
        assertThat(terminal.type(ada, look.getFirst())).contains("\"fence\":1");
        terminal.type(ada, look.getLast());

        List<String> said = commands("unlock-confirmed-by=7:", "sstate shop", "sstate " + stack);
        String confirm = said.getFirst().replace("=7:", "=1:");
        String free = said.getLast();
        denied(ben, free, "L2");
        terminal.type(ada, confirm);
        denied(ada, free, "L2");
        terminal.type(
                ada,
                commands("confirmed-by-\n", "sstate shop", "sstate " + stack).getLast());
        denied(ben, free, "L2");
        terminal.type(ada, confirm);
        terminal.type(ben, free);
        assertThat(terminal.type(ada, look.getFirst())).isBlank();
    }

    @Test
    void state_unlock_frees_a_lock_when_two_have_run_it() {
        String stack = "stuck-" + System.nanoTime();
        test.stack(stack);
        hold(stack);
        String[] free = {stack, "--fence", "1", "--force"};

        unlock(ada, Exit.HUMANS, "Fence:     1", stack);
        unlock(ada, Exit.REFUSED, "the lock has fence 1, not 2", stack, "--fence", "2");
        unlock(ada, Exit.REFUSED, "the pod has not ended", stack, "--fence", "1");
        unlock(ada, Exit.HUMANS, "still locked", free);
        unlock(ada, Exit.HUMANS, "Requested: by ada@example.com", free);
        unlock(ben, Exit.DONE, "cancelled", stack, "--cancel");
        unlock(ben, Exit.HUMANS, "still locked", free);
        unlock(ada, Exit.DONE, "is unlocked", free);
        unlock(ben, Exit.DONE, "is not locked", stack);
    }

    private static void unlock(Path who, int exit, String says, String... arguments) {
        Cli run = Cli.run(
                new StateUnlockCommand(),
                Stream.concat(Stream.of(arguments), Stream.of("--kubeconfig", who.toString()))
                        .toArray(String[]::new));
        assertThat(run.exit()).as(run.output()).isEqualTo(exit);
        assertThat(run.output()).contains(says);
    }

    private void hold(String stack) {
        Cast cast = Cast.of(test);
        StackState state = test.admin()
                .resources(StackState.class)
                .inNamespace("holdpoint-state")
                .withName(stack)
                .require();
        state.setStatus(new StackStateStatus());
        state.getStatus().lock = new LockStatus();
        state.getStatus().lock.holder = cast.uid(stack, stack);
        state.getStatus().lock.fence = 1L;
        state.getStatus().lock.order = 1L;
        state.getStatus().fence = 1L;
        state.getStatus().lastOrder = 1L;
        cast.apply(stack, stack).resource(state).updateStatus();
    }

    /** That the attestor tells it: ConfirmationsTest. */
    @Test
    void whoever_is_asked_sees_what_was_confirmed() {
        terminal.type(ada, page.inSentence("kubectl get events"));
    }

    /** What the canary makes of it: CanaryTest. */
    @Test
    void rules_that_were_touched_are_acknowledged_by_two() {
        String said = page.block("<<'END'").replaceAll("rules-[0-9-]+", "rules-" + System.nanoTime());
        int end = said.indexOf("\nEND\n") + "\nEND\n".length();
        terminal.type(ada, said.substring(0, end));
        String confirm = said.substring(end);
        denied(ada, confirm.replace("ben@", "ada@"), "B1");
        terminal.type(ben, confirm);
    }

    /** Its binding is an administrator's to let go; CanaryTest sees what comes of it. */
    @Test
    void a_rule_that_was_deleted_can_be_let_go() {
        String letGo = page.commands("finalizers").getFirst();
        assertThat(terminal.type(test.cluster().adminKubeconfig(), letGo + " --dry-run=server"))
                .contains("patched");
    }

    @Test
    void what_was_edited_since_the_first_person_saw_it_is_confirmed_anew() {
        DeletionGuard guard = new DeletionGuard();
        String name = "seen-" + System.nanoTime();
        guard.setMetadata(new ObjectMetaBuilder().withName(name).build());
        guard.setSpec(new GuardSpec());
        guard.getSpec().version = 1L;
        guard.getSpec().stack = "shop";
        guard.getSpec().addresses = List.of("a.b");
        test.installer().resource(guard).create();
        List<String> said = commands("{.metadata.generation}", "shop-data", name);
        String delete = said.getLast();
        confirmAsItIs(said);
        DeletionGuard confirmed = test.installer().resource(guard).get();
        confirmed.getSpec().version = 2L;
        confirmed.getSpec().addresses = List.of("*");
        test.installer().resource(confirmed).update();
        denied(ben, delete, "D2");
        confirmAsItIs(said);
        denied(ada, delete, "D2");
        terminal.type(ada, commands("confirmed-by-\n", "shop-data", name).getFirst());
        denied(ben, delete, "D2");
        confirmAsItIs(said);
        terminal.type(ben, delete);
    }

    /** @param said how one asks for the generation, and how one confirms it */
    private void confirmAsItIs(List<String> said) {
        String generation = terminal.type(ada, said.get(0)).strip();
        terminal.type(
                ada, said.get(1).replace("=3:", "=" + generation + ":").replace("annotate", "annotate --overwrite"));
    }

    @Test
    void what_protects_is_deleted_by_two() {
        String stack = "over-" + System.nanoTime();
        test.stack(stack);
        List<String> said = commands("{.status.fence}", "sstate shop", "sstate " + stack);
        assertThat(terminal.type(ada, said.get(0))).as("no run had it yet").isBlank();
        String delete = said.getLast();
        denied(ben, delete, "D2");
        terminal.type(ada, said.get(1).replace("=7:", "=0:"));
        denied(ada, delete, "D2");
        terminal.type(ben, delete);
    }
}
