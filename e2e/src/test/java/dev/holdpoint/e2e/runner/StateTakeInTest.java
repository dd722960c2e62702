package dev.holdpoint.e2e.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LiftEffectName;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.api.TierName;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.OutsideState;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States that the real engine wrote outside Holdpoint, taken in from a file: from the command to the ledger. */
final class StateTakeInTest {
    private static final String DATABASE = "terraform_data.database";
    private static final String BASE = """
            resource "terraform_data" "database" {}
            resource "terraform_data" "web" {
              input = sensitive(strrev("esroh-tcerroc-2retnuh"))
            }
            """;
    private static final String QUEUE = "resource \"terraform_data\" \"queue\" {}\n";
    private static final String ALIASED = """
            provider "terraform" {
              alias = "night"
            }
            resource "terraform_data" "standby" {
              provider = terraform.night
            }
            """;

    private static String cluster;
    private static String outside;
    private static String aliased;
    private static String destroyed;

    @TempDir
    private Path folder;

    private RestoreShop place;

    @BeforeAll
    static void applyOutside(@TempDir Path laptop) throws IOException {
        cluster = apply(laptop, BASE);
        outside = apply(laptop, BASE.replace("esroh-tcerroc", "elpats-yrettab") + QUEUE);
        aliased = apply(laptop, BASE + ALIASED);
        Tofu.run(laptop, "destroy", "-auto-approve", "-input=false");
        destroyed = Tofu.run(laptop, "state", "pull");
    }

    private static String apply(Path laptop, String configuration) throws IOException {
        Files.writeString(laptop.resolve("main.tf"), configuration);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        return Tofu.run(laptop, "state", "pull");
    }

    @BeforeEach
    void open() throws IOException {
        place = new RestoreShop(folder, BASE);
        place.store(Shop.STACK, cluster);
    }

    @AfterEach
    void close() {
        place.close();
    }

    @Test
    void an_outside_state_is_reviewed_approved_and_stored_above_both_serials() throws IOException {
        String pulled = withSerial(outside, 40);
        place.open("--file", file(pulled));
        assertThat(place.restore("--file", file("\uFEFF" + pulled.replace("\n", "\r\n")))
                        .exit())
                .isZero();
        assertThat(place.changes())
                .as("the same state, as Windows saves it, continues the change")
                .hasSize(1);
        place.plan();

        assertThat(place.status().tier).isEqualTo(TierName.High);
        assertThat(place.published("REVIEW.md"))
                .containsSubsequence(
                        "## State take-in",
                        digest(pulled).hex(),
                        "### Added",
                        "`terraform_data.queue`",
                        "### Changed",
                        "`terraform_data.web`: `input`",
                        "delete `terraform_data.queue`",
                        "No pull request is named");
        assertThat(place.published("REVIEW.md") + place.published("plan.json") + place.world.kube.readable())
                .doesNotContain("hunter2");
        Assignment order = place.approve();
        assertThat(place.apply(order.replacing(order.state())).toString()).contains("is not the registered one");
        ChangeEnded end = place.complete(order);

        assertThat(place.current()).isEqualTo(withSerial(outside, 41));
        assertThat(end.state().orElseThrow().serialAfter()).isEqualTo(41);
        assertThat(end.outside()).hasValue(new OutsideState(Optional.of(digest(pulled)), false, Optional.empty()));
        assertThat(place.shop.state().unmerged()).isEmpty();
    }

    @Test
    void a_state_that_is_not_above_the_clusters_serial_may_be_a_fork() throws IOException {
        place.store(Shop.STACK, withSerial(cluster, 9));
        place.open("--file", file(withSerial(outside, 9)));
        place.plan();

        assertThat(place.status().tier).isEqualTo(TierName.Critical);
        assertThat(place.published("REVIEW.md")).contains("the two have forked", "| 9 | 10 |");
    }

    @Test
    void a_guarded_resource_that_was_destroyed_outside_needs_a_lift_and_its_typed_address() throws IOException {
        place.guard(DATABASE);
        String refused = ChangeIds.of(place.open("--file", file(destroyed))).toString();
        place.plan();
        assertThat(place.status().phase).isEqualTo(Phase.Refused);
        assertThat(place.published("REVIEW.md")).contains("holdpoint guard lift --for " + refused);
        LiftStatus needed = place.status().plan.lifts.getFirst();
        assertThat(needed.needsBackup).isFalse();
        assertThat(needed.effects).containsExactly(LiftEffectName.Forget);

        lift(needed);
        place.open("--file", file(destroyed));
        place.plan();

        assertThat(place.status().tier).isEqualTo(TierName.Critical);
        assertThat(place.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(place.published("REVIEW.md")).contains("only if you type this address:** `" + DATABASE);
        assertThat(place.published("APPROVE.txt")).contains("Destroys: " + DATABASE);
        ChangeEnded end = place.complete(place.approve(DATABASE));
        assertThat(place.current()).doesNotContain("database");
        PlanApproved order =
                place.history().approval(end.order().orElseThrow().place()).orElseThrow();
        assertThat(order.summed(OrderEffects.Kind.DELETE)).containsExactlyInAnyOrder(DATABASE, "terraform_data.web");
        assertThat(order.summed(OrderEffects.Kind.LIFT)).hasSize(1);
    }

    private void lift(LiftStatus needed) {
        GuardLift lift = new GuardLift();
        lift.address = needed.address;
        lift.effects = needed.effects;
        lift.resource = needed.resource;
        lift.until = Shop.NOW.plus(Duration.ofDays(1)).toString();
        DeletionGuard guard = place.world.shop.guard(2, DATABASE);
        guard.getSpec().lifts = List.of(lift);
        // A lift counts only for changes that are opened after it.
        place.world.git.append(Shop.NOW.minusSeconds(5), place.world.shop.settings(guard, "ada", "ben"));
        guard.setMetadata(place.world.kube.client().resource(guard).require().getMetadata());
        place.world.kube.client().resource(guard).update();
    }

    @Test
    void a_state_that_the_base_branch_cannot_plan_is_taken_in_at_tier_critical() throws IOException {
        place.open("--file", file(aliased));
        place.planInVain();
        assertThat(place.status().phase).as(place.status().message).isEqualTo(Phase.Refused);
        assertThat(place.status().findings.getFirst().saw).contains("Provider configuration not present");
        assertThat(place.status().findings.getFirst().remedy.toString()).contains("--skip-plan");

        place.open("--file", file(aliased), "--skip-plan");
        place.plan();

        assertThat(place.status().tier).as(place.status().message).isEqualTo(TierName.Critical);
        assertThat(place.published("REVIEW.md"))
                .contains("`terraform_data.standby`", "Unknown: the requester skipped the plan")
                .doesNotContain("No changes");
        place.complete(place.approve());
        assertThat(place.current()).isEqualTo(withSerial(aliased, serial(aliased) + 1));
    }

    @Test
    void from_edition_3_a_freeze_does_not_hold_a_take_in() throws IOException {
        place.freeze(3);
        place.open("--file", file(outside));
        place.plan();

        assertThat(place.complete(place.approve()).outside()).isPresent();

        place.open("--serial", Long.toString(serial(cluster)));
        place.plan();
        place.vote();
        assertThat(place.status().message).as("another restore").contains("Black Friday");
    }

    @Test
    void in_edition_2_a_freeze_holds_a_take_in() throws IOException {
        place.freeze(2);
        place.open("--file", file(outside));
        place.plan();
        place.vote();

        assertThat(place.status().message).contains("Black Friday");
    }

    @Test
    void a_take_in_without_a_pull_request_says_so_first_and_asks_a_person() throws IOException {
        assertFails(Exit.BAD_INPUT, "replace NUMBER", "--file", file(outside), "--pull-request", "NUMBER");
        assertThat(place.restore("--file", file(outside), "--name", "script").output())
                .containsSubsequence("the next apply may undo them", "Change: agents/script");

        place.keyboard = Optional.of((prompt, hidden) -> "#12");
        place.restore("--file", file(outside), "--name", "person");

        assertThat(place.changes())
                .extracting(it -> it.getMetadata().getName() + " " + it.getSpec().source.state.restore.pullRequest)
                .containsExactlyInAnyOrder("script null", "person 12");
    }

    @Test
    void after_a_second_cutover_the_authors_of_the_pipelines_commits_approve_the_take_in_once() throws IOException {
        place.close();
        place = new RestoreShop(
                Files.createDirectory(folder.resolve("applied")), BASE, stack -> {}, StateTakeInTest::recordApply);
        place.store(Shop.STACK, cluster);
        place.sign(stack -> {
            stack.triggers = List.of(StackTrigger.BaseBranch);
            stack.capabilities = new CapabilitiesSpec();
        });
        place.sign(stack -> {
            stack.observe = new ObserveSpec();
            stack.observe.backend = "s3";
        });
        bothCommit("queue");
        place.sign(stack -> stack.observe = null);

        place.open("--file", file(outside));
        place.plan();
        assertThat(place.published("REVIEW.md")).doesNotContain("unapplied");
        place.complete(place.approve());

        bothCommit("later");
        place.open("--file", file(withSerial(outside, 40)));
        place.plan();
        assertThat(place.published("REVIEW.md")).contains("includes 2 unapplied commits", "authors cannot approve");
    }

    /** The ledger says that Holdpoint applied the base branch. */
    private static void recordApply(ShopWorld world) {
        world.shop.changeCommit = world.git.atServer("rev-parse", "main");
        PlanApproved order = (PlanApproved) world.shop.approved(world.shop.template("first", "first", 1), 1, "ada");
        world.git.append(
                world.shop.vote("ada", "approve", order.template()),
                order,
                new PodIntended(order.place(), "a-pod"),
                new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/first", "first", 1),
                        Optional.of(new ChangeEnded.Order(order.place(), order.plan())),
                        Optional.empty(),
                        Optional.empty(),
                        ""));
    }

    private void bothCommit(String name) throws IOException {
        Path clone = place.world.clone;
        Processes.must(clone, "git", "pull", "-q", "origin", "main");
        for (String author : List.of("ada", "ben")) {
            Files.writeString(clone.resolve("shop/" + name + "-" + author + ".tf"), "# " + author + "\n");
            place.world.commit(author, name);
        }
        Processes.must(clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    @Test
    void a_change_cannot_misname_the_outside_serial() throws IOException {
        InfrastructureChange change = place.open("--file", file(outside));
        change.getSpec().source.state.restore.outsideSerial = 500L;
        place.world.kube.client().resource(change).update();

        place.shop.control();

        assertThat(place.status().phase).isEqualTo(Phase.Refused);
        assertThat(place.status().findings.getFirst().saw).contains("outsideSerial");
    }

    @Test
    void the_serial_cannot_jump_beyond_what_a_recovery_can_store() throws IOException {
        place.open("--file", file(withSerial(outside, 1_000_000)));

        place.shop.control();

        assertThat(place.status().phase).isEqualTo(Phase.Refused);
        assertThat(place.status().findings.getFirst().saw).contains("must be below 1000000");
    }

    @Test
    void the_command_explains_bad_input_and_uploads_nothing() throws IOException {
        String lineage = StateHead.read(outside.getBytes(UTF_8)).orElseThrow().lineage();
        assertFails(Exit.REFUSED, "has the lineage another", "--file", file(outside.replace(lineage, "another")));
        assertFails(Exit.BAD_INPUT, "already the current state", "--file", file(cluster));
        assertFails(Exit.BAD_INPUT, "cannot take in", "--file", file(outside.substring(0, 90)));
        assertFails(Exit.BAD_INPUT, "terraform state pull | holdpoint state restore", "--from-backend");
        assertFails(Exit.BAD_INPUT, "nothing to discard", "--discard");
        assertFails(Exit.BAD_INPUT, "takes no --file", "--discard", "--file", file(outside));
        assertFails(Exit.BAD_INPUT, "exactly one of", "--serial", "1", "--from-backend");
        assertFails(Exit.BAD_INPUT, "need --from-backend", "--serial", "1", "--skip-plan");
        assertFails(Exit.BAD_INPUT, "number or the URL", "--file", file(outside), "--pull-request", "fix-dns");

        assertThat(place.changes()).isEmpty();
        assertThat(place.world
                        .kube
                        .client()
                        .secrets()
                        .inNamespace("holdpoint-state")
                        .list()
                        .getItems())
                .noneMatch(secret -> secret.getMetadata().getName().startsWith("import-"));
    }

    private void assertFails(int exit, String message, String... arguments) {
        Cli run = place.restore(arguments);
        assertThat(run.output()).contains(message);
        assertThat(run.exit()).isEqualTo(exit);
    }

    private String file(String state) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "outside", ".tfstate"), state)
                .toString();
    }

    private static Sha256 digest(String state) {
        return Sha256.of(state.getBytes(UTF_8));
    }

    private static long serial(String state) {
        return StateHead.read(state.getBytes(UTF_8)).orElseThrow().serial();
    }

    static String withSerial(String state, long serial) {
        return state.replaceFirst("(\"serial\": ?)[0-9]+,", "$1" + serial + ",");
    }
}
