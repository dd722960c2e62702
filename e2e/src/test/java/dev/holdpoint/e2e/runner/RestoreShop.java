package dev.holdpoint.e2e.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.FreezeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PersonKey;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.api.TouchNeed;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.cli.state.StateRestoreCommand;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** The shop with a person who may request restores. Commands, operator, attestor, gate and engine are the real ones. */
public final class RestoreShop implements AutoCloseable {

    private static final String PERSON = "mallory@shop.example";

    final ShopWorld world;
    ShopAtWork shop;
    Map<String, String> environment = Map.of("AWS_ACCESS_KEY_ID", "none", "AWS_SECRET_ACCESS_KEY", "none");
    Optional<UserSession.Keyboard> keyboard = Optional.empty();
    private final Path folder;
    private final Path kubeconfig;
    private byte[] rendered;

    RestoreShop(Path folder, String configuration) throws IOException {
        this(folder, configuration, stack -> {});
    }

    RestoreShop(Path folder, String configuration, Consumer<StackSpec> adjust) throws IOException {
        this(folder, configuration, adjust, world -> {});
    }

    /** @param earlier runs while the first versions of the settings are in force */
    RestoreShop(Path folder, String configuration, Consumer<StackSpec> adjust, Consumer<ShopWorld> earlier)
            throws IOException {
        this.folder = folder;
        world = new ShopWorld(Files.createDirectory(folder.resolve("world")));
        Files.writeString(world.clone.resolve("shop/main.tf"), configuration);
        world.commit("ada", "Configure");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
        earlier.accept(world);
        ApproverRoster roster = world.shop.roster(2);
        roster.getSpec().people = Stream.concat(roster.getSpec().people.stream(), Stream.of(person()))
                .toList();
        InfrastructureStack stack = world.shop.stack(2);
        stack.getSpec().requesters = List.of(Shop.AGENT, PERSON);
        adjust.accept(stack.getSpec());
        for (HasMetadata settings : List.of(roster, stack)) {
            world.git.append(world.shop.settings(settings, "ada", "ben"));
            settings.setMetadata(
                    world.kube.client().resource(settings).require().getMetadata());
            world.kube.client().resource(settings).update();
        }
        world.signPolicy(policy -> {
            TierRule critical = new TierRule();
            critical.tier = TierName.Critical;
            critical.touch = TouchNeed.NotRequired;
            policy.tiers = List.of(critical);
            policy.maintenance = true;
        });
        shop = new ShopAtWork(world);
        kubeconfig = StateCli.on(world.kube, folder).kubeconfig();
        logIn(PERSON);
        world.kube.client().resource(operator()).create();
    }

    /** Commands read the key for uploads from it. */
    public static Deployment operator() {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName("operator")
                .withNamespace("holdpoint-system")
                .endMetadata()
                .withNewSpec()
                .withNewTemplate()
                .withNewSpec()
                .addNewContainer()
                .addNewEnv()
                .withName(Installation.STATES_KEY)
                .withValue("")
                .endEnv()
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private PersonSpec person() {
        PersonKey key = new PersonKey();
        key.publicKey = world.shop.key("mallory").key().line();
        key.added = Shop.LONG_AGO;
        PersonSpec person = new PersonSpec();
        person.name = "mallory";
        person.emails = List.of(PERSON);
        person.accounts = List.of(PERSON);
        person.keys = List.of(key);
        return person;
    }

    void logIn(String user) {
        world.kube.whenCreated(object -> {
            if (object.path("kind").asText().equals("SelfSubjectReview")) {
                object.withObject("/status/userInfo").put("username", user);
            }
            return object;
        });
    }

    /** Signs the next version of the stack. */
    void sign(Consumer<StackSpec> edit) {
        InfrastructureStack stack =
                world.kube.client().resource(world.shop.stack(1)).require();
        stack.getSpec().version++;
        stack.getSpec().signatures = null;
        edit.accept(stack.getSpec());
        world.git.append(world.shop.settings(stack, "ada", "ben"));
        world.kube.client().resource(stack).update();
    }

    /** Signs a policy with a freeze that has begun. */
    void freeze(int edition) {
        FreezeSpec freeze = new FreezeSpec();
        freeze.from = Shop.NOW.minus(Duration.ofDays(1)).toString();
        freeze.until = Shop.NOW.plus(Duration.ofDays(1)).toString();
        freeze.reason = "Black Friday";
        ChangePolicy policy = world.shop.policy(3);
        policy.getSpec().edition = edition;
        policy.getSpec().freezes = List.of(freeze);
        world.git.append(world.shop.settings(policy, "ada", "ben"));
        world.kube.client().resource(policy).update();
    }

    void guard(String address) {
        DeletionGuard guard = world.shop.guard(1, address);
        world.git.append(world.shop.settings(guard, "ada", "ben"));
        world.install(guard);
    }

    /** Stores a version as an apply would, but leaves the order numbers to the ledger. */
    void store(String stack, String state) {
        StateStore store = world.ports().stateStore();
        byte[] bytes = state.getBytes(UTF_8);
        StateHead head = StateHead.read(bytes).orElseThrow();
        StackState held = store.claim(
                        store.find(stack).orElseThrow(), new StateStore.Claim("a-pod", 1, "agents/earlier"))
                .orElseThrow();
        StackState written = store.write(
                        held, "a-pod", new StateStore.NewState(bytes, head.lineage(), head.serial(), true))
                .orElseThrow();
        StackStateStatus status = written.getStatus();
        status.lock = null;
        status.lastOrder = null;
        world.kube.client().resource(written).updateStatus();
    }

    /** Returns the candidate's ID. */
    String keepCandidate(String state) throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzip)) {
            out.write(state.getBytes(UTF_8));
        }
        String name = world.ports()
                .stateStore()
                .keepCandidate(Shop.STACK, gzip.toByteArray())
                .getFirst();
        return world.kube
                .client()
                .secrets()
                .inNamespace("holdpoint-state")
                .withName(name)
                .require()
                .getMetadata()
                .getLabels()
                .get("holdpoint.dev/candidate");
    }

    Cli restore(String... arguments) {
        return Cli.run(
                new StateRestoreCommand(Cli.session(environment, keyboard)),
                Stream.concat(
                                Stream.of(
                                        Shop.STACK,
                                        "-n",
                                        "agents",
                                        "--wait",
                                        "0",
                                        "--kubeconfig",
                                        kubeconfig.toString()),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** Runs the command, and returns the change that the roles work on from now on. */
    InfrastructureChange open(String... arguments) {
        Cli opened = restore(arguments);
        assertThat(opened.exit()).as(opened.output()).isZero();
        List<InfrastructureChange> fresh =
                changes().stream().filter(it -> it.getStatus() == null).toList();
        assertThat(fresh).hasSize(1);
        // The roles cache settings, and the played runs of all changes have the same names.
        shop = new ShopAtWork(world);
        world.runs.sights.clear();
        world.runs.pods.clear();
        shop.follow(fresh.getFirst());
        return shop.change();
    }

    List<InfrastructureChange> changes() {
        return world.kube
                .client()
                .resources(InfrastructureChange.class)
                .inNamespace("agents")
                .list()
                .getItems();
    }

    void plan() {
        shop.plan(given -> ShopEngine.run(folder, RunKind.PLAN, given, given.state(), Optional.empty()), this::render);
    }

    /** Returns the apply pod's assignment. */
    Assignment approve(String... typed) {
        vote(typed);
        shop.name(ShopAtWork.POD);
        return shop.assignment();
    }

    void vote(String... typed) {
        assertThat(status().phase).as(status().message).isEqualTo(Phase.AwaitingApproval);
        shop.render(this::render);
        shop.vote("ada", 1, "approve", List.of(typed));
        shop.attest();
        assertThat(status().phase).as("one approval is not enough").isEqualTo(Phase.AwaitingApproval);
        shop.vote("ben", 1, "approve", List.of(typed));
        shop.attest();
    }

    private Delivery render(Assignment given) {
        Delivery.Rendered product =
                (Delivery.Rendered) ShopEngine.run(folder, RunKind.RENDER, given, Optional.empty(), given.plan());
        rendered = product.json();
        return product;
    }

    ApplyGate gate(Assignment assignment, StateStore store) {
        return shop.gate(shop.with(world.ports().plans(), store), assignment, () -> {});
    }

    ApplyGate.Opening apply(Assignment assignment) {
        return apply(assignment, world.ports().stateStore());
    }

    ApplyGate.Opening apply(Assignment assignment, StateStore store) {
        return gate(assignment, store).open(rendered);
    }

    /** Lets the gate store the state, verifies the ledger, and returns its last entry. */
    ChangeEnded complete(Assignment order) {
        assertThat(apply(order).toString()).contains("the state is stored");
        shop.control();
        shop.attest();
        Processes.must(world.clone, "git", "fetch", "-q", "origin");
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo",
                world.clone.toString(),
                "--root",
                world.shop.root().hex(),
                "--head",
                history().head().hex());
        assertThat(verified.exit()).as(verified.output()).isZero();
        return (ChangeEnded) history().proven().getLast().fact();
    }

    History history() {
        return world.context(shop.change()).history();
    }

    void planInVain() {
        shop.planInVain(given -> ShopEngine.run(folder, RunKind.PLAN, given, given.state(), Optional.empty()));
    }

    ChangeStatus status() {
        return shop.change().getStatus();
    }

    String published(String file) {
        String id = "agents/" + shop.change().getMetadata().getName();
        return world.git.atServer("show", "holdpoint/" + id + ":.holdpoint/changes/" + id + "/" + file);
    }

    String current() {
        return new String(
                world.ports().stateStore().bytes(shop.state().current().orElseThrow()), UTF_8);
    }

    @Override
    public void close() {
        world.close();
    }
}
