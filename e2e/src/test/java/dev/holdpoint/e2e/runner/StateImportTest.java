package dev.holdpoint.e2e.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.PersonKey;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackInventory;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.api.TierName;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.controller.housekeeping.InventoryPublisher;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.kubernetes.storage.StateUploads;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state that the real engine made goes through the real controller, attestor and gate. */
final class StateImportTest {
    private static final String IMPORTER = "mallory@shop.example";
    private static final String PASSWORD = "hunter2-correct-horse";
    private static final String FOLDER = "holdpoint/agents/more-memory:.holdpoint/changes/agents/more-memory/";
    private static final String CONFIGURATION = """
            resource "terraform_data" "database" {
              input = sensitive(strrev("esroh-tcerroc-2retnuh"))
            }
            resource "terraform_data" "web" {
              count            = 2
              triggers_replace = "blue"
            }
            output "first" {
              value = terraform_data.web[0].id
            }
            """;

    private static byte[] state;
    private static StateHead head;

    @TempDir
    Path folder;

    private ShopWorld world;
    private ShopAtWork shop;
    private byte[] rendered;

    @BeforeAll
    static void applyElsewhere(@TempDir Path laptop) throws IOException {
        Files.writeString(laptop.resolve("main.tf"), CONFIGURATION);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        state = Tofu.run(laptop, "state", "pull").getBytes(UTF_8);
        head = StateHead.read(state).orElseThrow();
        assertThat(new String(state, UTF_8)).contains(PASSWORD);
    }

    @BeforeEach
    void open() throws IOException {
        world = new ShopWorld(Files.createDirectory(folder.resolve("world")));
        configure(CONFIGURATION);
        ApproverRoster roster = world.shop.roster(2);
        roster.getSpec().people = Stream.concat(roster.getSpec().people.stream(), Stream.of(importer()))
                .toList();
        InfrastructureStack stack = world.shop.stack(2);
        stack.getSpec().requesters = List.of(Shop.AGENT, IMPORTER);
        stack.getSpec().publishInventory = true;
        for (HasMetadata settings : List.of(roster, stack)) {
            world.git.append(world.shop.settings(settings, "ada", "ben"));
            settings.setMetadata(
                    world.kube.client().resource(settings).require().getMetadata());
            world.kube.client().resource(settings).update();
        }
        shop = new ShopAtWork(world);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void an_approved_state_is_stored_as_it_is_and_the_next_plan_shows_no_changes() {
        ask(IMPORTER, upload(Shop.STACK, state));
        shop.plan(this::plan, this::render);

        assertThat(status().phase).as(status().message).isEqualTo(Phase.AwaitingApproval);
        assertThat(status().tier).isEqualTo(TierName.High);
        assertThat(published("REVIEW.md"))
                .contains(
                        head.lineage(),
                        "| " + head.serial() + " |",
                        Sha256.of(state).hex())
                .contains("| `terraform_data` | 3 |", "No changes.");
        assertThat(published("REVIEW.md") + published("plan.json") + world.kube.readable())
                .doesNotContain(PASSWORD);

        shop.render(this::render);
        shop.vote("ada", 1, "approve");
        shop.attest();
        assertThat(status().phase).as("one approval is not enough").isEqualTo(Phase.AwaitingApproval);
        shop.vote("ben", 1, "approve");
        shop.attest();
        shop.name(ShopAtWork.POD);
        Assignment order = shop.assignment();
        assertThat(shop.state().current()).isEmpty();

        assertThat(gate(order).open(rendered)).as("the engine never starts").isInstanceOf(ApplyGate.Opening.Stop.class);

        assertThat(status().outcome.result).isEqualTo(OutcomeResult.Applied);
        assertThat(stored()).isEqualTo(state);
        shop.control();
        shop.attest();
        assertThat(shop.state().lock()).isEmpty();
        assertThat(shop.state().unmerged()).isEmpty();
        assertThat(shop.state().established()).isTrue();
        assertThat(world.git.atServer("diff", "--name-only", "main^", "main")).isEmpty();
        assertThat(world.git.atServer("log", "-1", "--format=%B", "main"))
                .contains("Holdpoint-State-SHA256: " + Sha256.of(state).hex());
        assertLedgerVerifies();
        assertInventoryIsPublished();
        assertNextPlanIsEmpty(order);
    }

    private void assertInventoryIsPublished() {
        KubernetesClient client = world.kube.client();
        new InventoryPublisher(client, Lister.uncached(client), world.ports(), new MemoryBudget()).publish();
        InventorySpec inventory = client.resources(StackInventory.class)
                .withName(Shop.STACK)
                .require()
                .getSpec();
        assertThat(inventory.message).isNull();
        assertThat(inventory.resources).hasSize(3);
        assertThat(world.kube.readable()).doesNotContain(PASSWORD);
    }

    @Test
    void the_review_warns_when_the_configuration_does_not_match_the_state() throws IOException {
        configure(CONFIGURATION.replace("blue", "green"));
        ask(IMPORTER, upload(Shop.STACK, state));
        shop.plan(this::plan, this::render);

        assertThat(status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(published("REVIEW.md"))
                .contains("does not match this state", "replacing 2 resources", "replace `terraform_data.web[1]`")
                .doesNotContain("No changes.");
    }

    @Test
    void the_apply_pod_stores_no_other_state_than_the_approved_one() {
        approved();
        byte[] other = new String(state, UTF_8).replace("blue", "gray").getBytes(UTF_8);

        ApplyGate.Opening opening = gate(shop.assignment(
                        Optional.of(other), shop.assignment().plan()))
                .open(rendered);

        assertThat(opening.toString()).contains("the state that this pod received is not");
        assertThat(shop.state().current()).isEmpty();
        assertThat(shop.state().lock()).isEmpty();
    }

    @Test
    void a_sidecar_that_restarts_after_the_write_reports_the_import_as_done() {
        approved();
        Assignment order = shop.assignment();
        AtomicBoolean written = new AtomicBoolean();
        StateStore dying = ShopAtWork.then(StateStore.class, world.ports().stateStore(), "write", () -> {
            written.set(true);
            throw new Killed();
        });
        try {
            shop.gate(shop.with(world.ports().plans(), dying), order, () -> {}).open(rendered);
        } catch (Killed e) {
            assertThat(status().phase).isEqualTo(Phase.Applying);
        }
        assertThat(written).isTrue();

        ApplyGate again = gate(order);
        assertThat(again.resume(0)).isTrue();
        again.finish(new ApplyOutcome.NothingDone("the engine was not started"));

        assertThat(status().outcome.result).isEqualTo(OutcomeResult.Applied);
        assertThat(status().outcome.serialAfter).isEqualTo(head.serial());
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void an_agent_cannot_import_even_a_state_that_a_person_uploaded() {
        ask(Shop.AGENT, upload(Shop.STACK, state));

        assertRefusedWithoutBranch("agents may not import state");
    }

    @Test
    void a_stack_that_has_state_takes_no_import() {
        world.stored("{\"version\": 4, \"serial\": 7, \"lineage\": \"first\", \"resources\": []}");
        ask(IMPORTER, upload(Shop.STACK, state));

        assertRefusedWithoutBranch("already has state (serial 7)");
    }

    @Test
    void an_upload_with_another_digest_is_refused() {
        StateSource upload = upload(Shop.STACK, state);
        upload.digest = "0".repeat(64);
        ask(IMPORTER, upload);

        assertRefusedWithoutBranch("does not have the digest");
    }

    @Test
    void the_upload_for_another_stack_is_refused() {
        ask(IMPORTER, upload(Shop.STACK + "-eu", state));

        assertRefusedWithoutBranch("not an upload for the stack shop-prod");
    }

    @Test
    void an_upload_that_is_no_state_is_refused() {
        ask(IMPORTER, upload(Shop.STACK, "{\"version\": 3}".getBytes(UTF_8)));

        assertRefusedWithoutBranch("not a state file");
    }

    @Test
    void a_state_that_another_stack_has_is_refused() {
        world.neighbour("payments");
        StateStore stateStore = world.ports().stateStore();
        StackState held = stateStore
                .claim(stateStore.find("payments").orElseThrow(), new StateStore.Claim("its-pod", 1, "agents/other"))
                .orElseThrow();
        stateStore.write(held, "its-pod", new StateStore.NewState(state, head.lineage(), head.serial(), true));
        ask(IMPORTER, upload(Shop.STACK, state));
        shop.plan(this::plan, this::render);

        assertThat(status().phase).isEqualTo(Phase.Refused);
        assertThat(status().findings.getFirst().saw)
                .isEqualTo("the stack payments already manages this resource, as terraform_data.database.");
        assertThat(shop.state().current()).isEmpty();
    }

    private void assertRefusedWithoutBranch(String why) {
        shop.control();
        shop.attest();
        shop.control();

        assertThat(status().phase).isEqualTo(Phase.Refused);
        assertThat(status().round).isEqualTo(1);
        assertThat(status().findings).singleElement().satisfies(finding -> {
            assertThat(finding.rule).isEqualTo("state-import");
            assertThat(finding.saw).contains(why);
        });
        assertThat(world.git.atServer("for-each-ref", "refs/heads/holdpoint/")).isEmpty();
    }

    private void assertLedgerVerifies() {
        Processes.must(world.clone, "git", "fetch", "-q", "origin");
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo",
                world.clone.toString(),
                "--root",
                world.shop.root().hex(),
                "--head",
                world.context(shop.change()).history().head().hex());
        assertThat(verified.exit()).as(verified.output()).isZero();
        assertThat(world.context(shop.change()).history().lastState(Shop.STACK))
                .hasValueSatisfying(known -> assertThat(known.lineage()).isEqualTo(head.lineage()));
    }

    private void assertNextPlanIsEmpty(Assignment tree) {
        Delivery.Plan next = (Delivery.Plan) run(RunKind.PLAN, tree, Optional.of(stored()), Optional.empty());
        Delivery.Rendered json =
                (Delivery.Rendered) run(RunKind.RENDER, tree, Optional.empty(), Optional.of(next.plan()));
        assertThat(PlanJson.read(json.json())).isInstanceOfSatisfying(PlanReading.Sound.class, read -> {
            assertThat(read.plan().prior()).hasSize(3);
            assertThat(read.plan().effective()).isEmpty();
            assertThat(read.plan().outputs()).isEmpty();
        });
    }

    private void approved() {
        ask(IMPORTER, upload(Shop.STACK, state));
        shop.plan(this::plan, this::render);
        shop.render(this::render);
        shop.vote("ada", 1, "approve");
        shop.vote("ben", 1, "approve");
        shop.attest();
        shop.name(ShopAtWork.POD);
    }

    private void configure(String text) throws IOException {
        Files.writeString(world.clone.resolve("shop/main.tf"), text);
        world.commit("ada", "Configure");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    private PersonSpec importer() {
        PersonKey key = new PersonKey();
        key.publicKey = world.shop.key("mallory").key().line();
        key.added = Shop.LONG_AGO;
        PersonSpec person = new PersonSpec();
        person.name = "mallory";
        person.emails = List.of(IMPORTER);
        person.accounts = List.of(IMPORTER);
        person.keys = List.of(key);
        return person;
    }

    private StateSource upload(String stack, byte[] bytes) {
        return new StateUploads(world.kube.client(), Cipher.NONE).store(stack, bytes);
    }

    private void ask(String requester, StateSource upload) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("more-memory");
        change.getMetadata().setUid(ShopWorld.UID);
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "Import existing state";
        change.getSpec().reasoning = "From the old bucket.";
        change.getSpec().stacks = List.of(Shop.STACK);
        change.getSpec().requester = requester;
        change.getSpec().source = new ChangeSource();
        change.getSpec().source.state = upload;
        world.install(change);
    }

    private ChangeStatus status() {
        return shop.change().getStatus();
    }

    private String published(String file) {
        return world.git.atServer("show", FOLDER + file);
    }

    private byte[] stored() {
        return world.ports().stateStore().bytes(shop.state().current().orElseThrow());
    }

    private ApplyGate gate(Assignment assignment) {
        return shop.gate(shop.with(world.ports().plans(), world.ports().stateStore()), assignment, () -> {});
    }

    private Delivery plan(Assignment given) {
        return run(RunKind.PLAN, given, given.state(), Optional.empty());
    }

    private Delivery render(Assignment given) {
        Delivery.Rendered product = (Delivery.Rendered) run(RunKind.RENDER, given, Optional.empty(), given.plan());
        rendered = product.json();
        return product;
    }

    private Delivery run(RunKind kind, Assignment given, Optional<byte[]> from, Optional<byte[]> plan) {
        return ShopEngine.run(folder, kind, given, from, plan);
    }
}
