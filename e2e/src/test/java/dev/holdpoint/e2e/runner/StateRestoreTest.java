package dev.holdpoint.e2e.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two states that the real engine made, and restores of them from the command to the ledger. */
final class StateRestoreTest {

    private static final String BEFORE = """
            resource "terraform_data" "database" {
              input = sensitive(strrev("esroh-tcerroc-2retnuh"))
            }
            resource "terraform_data" "web" {
              triggers_replace = "blue"
            }
            resource "terraform_data" "cache" {}
            """;
    private static final String AFTER =
            BEFORE.replace("blue", "green").replace("cache", "queue").replace("esroh-tcerroc", "elpats-yrettab");

    private static String older;
    private static String newer;
    private static long olderSerial;
    private static long newerSerial;

    private RestoreShop place;

    @BeforeAll
    static void applyTwice(@TempDir Path laptop) throws IOException {
        older = apply(laptop, BEFORE);
        newer = apply(laptop, AFTER);
        olderSerial = StateHead.read(older.getBytes(UTF_8)).orElseThrow().serial();
        newerSerial = StateHead.read(newer.getBytes(UTF_8)).orElseThrow().serial();
        assertThat(older).contains("hunter2-correct-horse");
        assertThat(newer).contains("hunter2-battery-staple");
    }

    private static String apply(Path laptop, String configuration) throws IOException {
        Files.writeString(laptop.resolve("main.tf"), configuration);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        return Tofu.run(laptop, "state", "pull");
    }

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        place = new RestoreShop(folder, AFTER);
        place.store(Shop.STACK, older);
    }

    @AfterEach
    void close() {
        place.close();
    }

    @Test
    void an_older_version_is_reviewed_approved_and_stored_under_a_new_serial() {
        place.guard("terraform_data.database");
        openRestore();
        assertThat(place.restore("--serial", "" + olderSerial).exit()).isZero();
        assertThat(place.changes()).as("a second run continues the change").hasSize(1);
        place.plan();

        String expected = withSerial(older, olderSerial, newerSerial + 1);
        assertThat(place.status().tier).isEqualTo(TierName.High);
        assertThat(place.published("REVIEW.md"))
                .contains(
                        "2 resources forgotten",
                        Sha256.of(expected.getBytes(UTF_8)).hex())
                .containsSubsequence(
                        "### Forgotten\n",
                        "`terraform_data.queue`: **the next apply would create it a second time**",
                        "### Forgotten and swapped",
                        "`terraform_data.web`",
                        "### Tracked again",
                        "`terraform_data.cache`",
                        "### Other attributes",
                        "`terraform_data.database`: `input`",
                        "### Next plan",
                        "delete `terraform_data.cache`");
        assertThat(place.published("REVIEW.md") + place.published("plan.json") + place.world.kube.readable())
                .doesNotContain("hunter2");
        Assignment order = place.approve();
        assertPodRefusesOtherStates(order);

        assertThat(place.apply(order)).as("the engine never starts").isInstanceOf(ApplyGate.Opening.Stop.class);

        assertThat(place.current()).isEqualTo(expected);
        place.shop.control();
        place.shop.attest();
        assertThat(place.shop.state().lock()).isEmpty();
        assertThat(place.shop.state().unmerged()).isEmpty();
        assertLedgerRecordsTheRestore();
    }

    private void assertPodRefusesOtherStates(Assignment order) {
        Optional<byte[]> edited = order.state()
                .map(state -> new String(state, UTF_8).replace("{\"version\"", "{ \"version\"") + " ")
                .map(text -> text.getBytes(UTF_8));
        assertThat(place.apply(place.shop.assignment(edited, order.plan()).replacing(order.replaced()))
                        .toString())
                .contains("is not what follows from the plan");
        assertThat(place.apply(order.replacing(order.state())).toString()).contains("is not the registered one");
        assertThat(place.apply(order.replacing(Optional.empty())).toString()).contains("is not the registered one");
        assertThat(place.current()).isEqualTo(newer);
    }

    private void assertLedgerRecordsTheRestore() {
        History history = place.world.context(place.shop.change()).history();
        assertThat(history.proven().getLast().fact()).isInstanceOfSatisfying(ChangeEnded.class, end -> {
            assertThat(end.restoredFrom()).hasValue("serial " + olderSerial);
            assertThat(end.state().orElseThrow().serialBefore()).isEqualTo(newerSerial);
            assertThat(end.state().orElseThrow().serialAfter()).isEqualTo(newerSerial + 1);
        });
        assertThat(AppliedCommit.byStack(history, history.proven(), new Refs(new TreeMap<>())))
                .as("a restore applies no commit")
                .isEmpty();
        Processes.must(place.world.clone, "git", "fetch", "-q", "origin");
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo",
                place.world.clone.toString(),
                "--root",
                place.world.shop.root().hex(),
                "--head",
                history.head().hex());
        assertThat(verified.exit()).as(verified.output()).isZero();
    }

    @Test
    void a_candidate_is_adopted_even_if_the_sidecar_restarts_after_the_write() throws IOException {
        String id = place.keepCandidate(withSerial(newer, newerSerial, 40));
        place.open("--candidate", id);
        place.plan();
        assertThat(place.published("REVIEW.md")).contains("from candidate " + id, "No changes.");
        Assignment order = place.approve();
        StateStore store = place.world.ports().stateStore();

        assertThatThrownBy(() -> place.apply(order, ShopAtWork.then(StateStore.class, store, "write", () -> {
                    throw new IllegalStateException("killed");
                })))
                .hasMessage("killed");
        ApplyGate again = place.gate(order, store);
        assertThat(again.resume(olderSerial + 1)).isTrue();
        again.finish(new ApplyOutcome.NothingDone("the engine was not started"));

        assertThat(place.status().outcome.result).isEqualTo(OutcomeResult.Applied);
        assertThat(place.status().outcome.serialBefore).isEqualTo(olderSerial);
        assertThat(place.current()).isEqualTo(withSerial(newer, newerSerial, olderSerial + 1));
    }

    @Test
    void an_approval_does_not_outlive_the_version_that_it_replaces() {
        openRestore();
        place.plan();
        Assignment order = place.approve();
        String newest = withSerial(newer, newerSerial, newerSerial + 1);
        place.store(Shop.STACK, newest);

        assertThat(place.apply(order).toString()).contains("the state moved to serial " + (newerSerial + 1));
        assertThat(place.current()).isEqualTo(newest);
    }

    @Test
    void a_restore_that_forgets_a_guarded_resource_is_refused() {
        place.guard("terraform_data.queue");
        openRestore();

        place.plan();

        assertRefused("the guard 'shop-data' covers it");
        assertThat(place.status().findings.getFirst().address).isEqualTo("terraform_data.queue");
    }

    @Test
    void a_resource_that_another_stack_manages_now_is_not_tracked_again() {
        place.world.neighbour("payments");
        place.store("payments", older);
        openRestore();

        place.plan();

        assertRefused("the stack payments manages it now");
    }

    @Test
    void an_agent_is_refused_by_the_command_and_by_the_operator() {
        forged(change -> change.getSpec().requester = Shop.AGENT);
        assertRefused("agents may not restore state");

        place.logIn(Shop.AGENT);
        assertThat(place.restore("--serial", "" + olderSerial).exit()).isEqualTo(Exit.REFUSED);
    }

    @Test
    void a_change_cannot_misname_its_version() {
        forged(change -> change.getSpec().source.state.restore.serial = 0L);

        assertRefused("the Secrets contain serial " + olderSerial + ", not serial 0");
    }

    @Test
    void a_change_cannot_name_the_secrets_of_another_stack() {
        place.world.neighbour(Shop.STACK + "-eu");
        place.store(Shop.STACK + "-eu", older);

        forged(change -> change.getSpec().source.state.secrets = place.world
                .ports()
                .stateStore()
                .find(Shop.STACK + "-eu")
                .orElseThrow()
                .getStatus()
                .current
                .secrets);

        assertRefused("not a state of the stack " + Shop.STACK);
    }

    @Test
    void a_candidate_of_another_lineage_is_refused() throws IOException {
        String lineage = StateHead.read(newer.getBytes(UTF_8)).orElseThrow().lineage();
        place.open("--candidate", place.keepCandidate(newer.replace(lineage, "another")));

        place.shop.control();

        assertRefused("another lineage");
    }

    @Test
    void the_command_explains_bad_input_and_opens_no_change() {
        assertBadInput(place.restore(), "exactly one of --serial and --candidate");
        assertBadInput(place.restore("--serial", "" + olderSerial), "already the current state");
        assertBadInput(place.restore("--serial", "77"), "no stored version with serial 77");
        assertBadInput(place.restore("--candidate", "x"), "no candidate 'x'");
        assertThat(place.changes()).isEmpty();
    }

    private static void assertBadInput(Cli run, String message) {
        assertThat(run.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(run.output()).contains(message);
    }

    private InfrastructureChange openRestore() {
        place.store(Shop.STACK, newer);
        return place.open("--serial", "" + olderSerial);
    }

    /** A change that somebody wrote without the command. */
    private void forged(Consumer<InfrastructureChange> edit) {
        InfrastructureChange change = openRestore();
        edit.accept(change);
        place.world.kube.client().resource(change).update();
        place.shop.control();
    }

    private void assertRefused(String why) {
        assertThat(place.status().phase).isEqualTo(Phase.Refused);
        assertThat(place.status().findings.getFirst().rule).isEqualTo("state-restore");
        assertThat(place.status().findings.getFirst().saw).contains(why);
    }

    private static String withSerial(String state, long from, long to) {
        return state.replaceFirst("(\"serial\": ?)" + from + ",", "$1" + to + ",");
    }
}
