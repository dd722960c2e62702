package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.Withdrawal;
import dev.holdpoint.attestor.AttestorWiring;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Ledger;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Plans;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunApi.RunPod;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.Runs;
import dev.holdpoint.ports.StateStore;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.ProviderRunApi;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.gate.ShopGate;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The shop's change on its way to the engine: controller and attestor are the real ones and do all that they do in a
 * cluster; the test plays the pods of runs, and the people.
 */
public final class ShopAtWork {
    /** The apply pod that the ledger names, when all is right. */
    public static final String POD = "a-pod";

    /** What the engine makes of its plan: the rendering of {@link ShopPlanFile}. */
    public static final byte[] RENDERED = rendered("opentofu-1.11.14");

    private final ShopWorld world;
    private final ControllerWiring controller;
    private final AttestorWiring attestor;
    private String namespace = "agents";
    private String name = "more-memory";
    private String template = "";
    private String plan = "opentofu-1.11.14";
    private Optional<ProviderCache> cache = Optional.empty();

    public ShopAtWork(ShopWorld world) {
        this(world, Shop.NOW);
    }

    /** Both roles as if they were started at this moment, where it stands still. */
    public ShopAtWork(ShopWorld world, Instant when) {
        this(world, when, Forges.NONE, Forges.NONE);
    }

    /** The same with each role's own access to a forge. */
    public ShopAtWork(ShopWorld world, Instant when, Forges ofOperator, Forges ofAttestor) {
        this.world = world;

        controller = new ControllerWiring(parts(when, world.operatorModules).with(ofOperator), world.shop.key("ada"));
        attestor = new AttestorWiring(
                parts(when, world.attestorModules).with(ofAttestor),
                any -> ledger(),
                new PendingSettings(new CanonicalSettings(), world.shop.root()),
                world.recoveryPoints,
                Optional.empty());
    }

    private RoleDependencies parts(Instant when, Optional<ModuleDownloader> modules) {
        Ports ports = with(world.ports().plans(), world.ports().stateStore(), Clock.fixed(when, ZoneOffset.UTC));
        return new RoleDependencies(
                world.kube.client(),
                modules.map(ports::with).orElse(ports),
                OperatorSignatures::good,
                Duration.ofMinutes(1),
                Runnable::run,
                Forges.NONE,
                Lister.uncached(world.kube.client()));
    }

    private Ledger ledger() {
        Repository repository = world.ports().repositories().apply(world.repository());
        Ledger ledger = new GitLedger(repository, world.shop.root(), world.shop.key("attestor"));
        ledger.read(Optional.empty());
        return ledger;
    }

    /** Runs get their providers and engine from this cache, as in a cluster. */
    public void downloadWith(ProviderCache providers) {
        cache = Optional.of(providers);
    }

    private Optional<RunApi.Assignment> supplied(RunApi desk, RunKind kind) {
        RunApi downloading = cache.<RunApi>map(it -> new ProviderRunApi(desk, it, world.ports(), world.changes()))
                .orElse(desk);
        for (int attempts = 1; ; attempts++) {
            try {
                return downloading.assignment(pod(kind));
            } catch (NotYet e) {
                assertThat(attempts).as(e.getMessage()).isLessThan(30);
            }
        }
    }

    /** The engine will make this plan, of those below {@code engine}. */
    ShopAtWork planning(String name) {
        plan = name;
        return this;
    }

    private static byte[] rendered(String plan) {
        try (var json = ShopAtWork.class.getResourceAsStream("/engine/" + plan + ".json")) {
            return json.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public InfrastructureChange change() {
        return world.changes().find(namespace, name).orElseThrow();
    }

    /** From now on the roles work on this change instead of the agent's. */
    public void follow(InfrastructureChange change) {
        namespace = change.getMetadata().getNamespace();
        name = change.getMetadata().getName();
    }

    public ControllerWiring controller() {
        return controller;
    }

    private String branch() {
        return "holdpoint/" + namespace + "/" + name;
    }

    /** Plans the change; the controller publishes what follows from this rendering. */
    public void plan(byte[] rendered) {
        world.change(Phase.Pending);
        planRound(rendered);
    }

    /** Plans the current round of a change that exists, and has the attestor render it. */
    public void publishRound() {
        planRound(rendered(plan));
        render();
        readTemplate();
    }

    private void planRound(byte[] rendered) {
        control();
        hand(controller.desk(), RunKind.PLAN, new RunApi.Delivery.Plan(ShopPlanFile.of(world.git, branch(), plan), ""));
        hand(controller.desk(), RunKind.RENDER, new RunApi.Delivery.Rendered(rendered));
        control();
    }

    /** The plan run has its work, and hands nothing over yet. */
    void beginPlan() {
        world.change(Phase.Pending);
        control();
        assertThat(controller.desk().assignment(pod(RunKind.PLAN))).isPresent();
    }

    /** It hands its plan over, whoever still wants it. */
    RunApi.Receipt endPlan() {
        return controller
                .desk()
                .deliver(pod(RunKind.PLAN), new RunApi.Delivery.Plan(ShopPlanFile.of(world.git, branch(), plan), ""));
    }

    /** Plans the change and puts it before the reviewers. */
    public void publish() {
        world.change(Phase.Pending);
        publishRound();
    }

    /** The controller's plan and render runs, played by a real engine: each turns its assignment into its product. */
    public void plan(
            Function<RunApi.Assignment, RunApi.Delivery> planRun,
            Function<RunApi.Assignment, RunApi.Delivery> renderRun) {
        control();
        play(controller.desk(), RunKind.PLAN, planRun);
        play(controller.desk(), RunKind.RENDER, renderRun);
        control();
    }

    /** The attestor's render run, played the same way; people can vote afterwards. */
    public void render(Function<RunApi.Assignment, RunApi.Delivery> renderRun) {
        play(attestor.desk(), RunKind.RENDER, renderRun);
        readTemplate();
    }

    private void play(RunApi desk, RunKind kind, Function<RunApi.Assignment, RunApi.Delivery> run) {
        hand(desk, kind, run.apply(supplied(desk, kind).orElseThrow()));
    }

    private void readTemplate() {
        template =
                world.git.atServer("show", branch() + ":.holdpoint/changes/" + namespace + "/" + name + "/APPROVE.txt")
                        + "\n";
    }

    /** The attestor's own render run is done. */
    void render() {
        hand(attestor.desk(), RunKind.RENDER, new RunApi.Delivery.Rendered(rendered(plan)));
    }

    /** A person's own git signs what was published, on what the branch points at now, and pushes it. */
    public void vote(String person, int number, String decision) {
        List<String> destroyed = ApprovalStatement.parse(template.getBytes(StandardCharsets.US_ASCII))
                .ok()
                .map(statement -> statement.actions().destroys())
                .orElse(List.of());
        vote(person, number, decision, destroyed);
    }

    /** The same, with only these addresses typed to confirm a loss of data. */
    public void vote(String person, int number, String decision, List<String> typed) {
        String tag = branch() + "/r" + change().getStatus().round + "/" + person + "/" + number;
        Processes.must(world.clone, "git", "fetch", "-q", "origin");
        Processes.must(
                world.clone,
                DataConfirmation.fill(template, decision, typed).getBytes(StandardCharsets.US_ASCII),
                "git",
                "-c",
                "user.name=" + person,
                "-c",
                "user.email=" + person + "@shop.example",
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + world.shop.keyFile(person),
                "tag",
                "-s",
                "--cleanup=verbatim",
                "-F",
                "-",
                tag,
                "origin/" + branch());
        Processes.must(world.clone, "git", "push", "-q", "origin", "refs/tags/" + tag);
    }

    /** The controller does all that there is to do. */
    public void control() {
        passes(controller.reconciler());
    }

    /** The operator brings the pull request up to date. */
    public void syncPullRequest() {
        passes(controller.pullRequests());
    }

    /** The attestor does all that there is to do. */
    public void attest() {
        passes(attestor.reconciler());
    }

    /** Plans the change; ada approves it, and the attestor says so. */
    public void approve() {
        publish();
        vote("ada", 1, "approve");
        attest();
    }

    /** Somebody who may push deletes one of ada's votes. */
    public void deleteTheVote(int number) {
        world.git.atServer("tag", "-d", branch() + "/r1/ada/" + number);
    }

    /** The agent takes its change back. */
    public void withdraw() {
        InfrastructureChange change = change();
        change.getSpec().withdrawal = new Withdrawal();
        change.getSpec().withdrawal.reason = "we found another way";
        world.kube.client().resource(change).update();
    }

    /** An apply pod is there, and the attestor names it in the ledger. */
    public void name(String podUid) {
        world.runs.pods.add(podUid);
        world.runs.sights.put(
                RunKind.APPLY,
                new Runs.Observation(
                        "apply-1",
                        1,
                        Optional.of(podUid),
                        Optional.empty(),
                        Shop.NOW,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of("apply-1")));
        attest();
    }

    /** The apply pod says why its engine never started. */
    public void refuse(String why) {
        hand(controller.desk(), RunKind.APPLY, new RunApi.Delivery.Failed(why));
    }

    /** What the controller hands to the apply pod. */
    public RunApi.Assignment assignment() {
        return supplied(controller.desk(), RunKind.APPLY).orElseThrow();
    }

    /** The same with another state and another plan. */
    public RunApi.Assignment assignment(Optional<byte[]> state, Optional<byte[]> plan) {
        RunApi.Assignment honest = assignment();
        return new RunApi.Assignment(
                honest.engine(),
                honest.engineVersion(),
                honest.engineSha256(),
                honest.stackPath(),
                honest.files(),
                honest.manifest(),
                honest.lockFile(),
                state,
                plan,
                honest.limitSeconds(),
                honest.environment(),
                honest.reader());
    }

    /** {@link #POD} asks whether its engine may start. */
    public ApplyGate.Opening open(RunApi.Assignment assignment) {
        return open(with(world.ports().plans(), world.ports().stateStore()), assignment, () -> {});
    }

    /** @param claimed happens when the pod has the lock and the change stands at Applying */
    public ApplyGate.Opening open(Ports ports, RunApi.Assignment assignment, Runnable claimed) {
        return gate(ports, assignment, claimed).open(rendered(plan));
    }

    /** What a companion of {@link #POD} has when it was just started. */
    public ApplyGate gate(Ports ports, RunApi.Assignment assignment, Runnable claimed) {
        return ShopGate.of(world, ports, assignment, claimed, change());
    }

    /** The world with these two, and with a clock that goes on, since a gate does not wait for ever. */
    public Ports with(Plans plans, StateStore stateStore) {
        Instant began = Instant.now();
        InstantSource goesOn = () -> world.now.plus(Duration.between(began, Instant.now()));
        return with(plans, stateStore, goesOn.withZone(ZoneOffset.UTC));
    }

    private Ports with(Plans plans, StateStore stateStore, Clock clock) {
        Ports ports = world.ports();
        return new Ports(
                ports.settings(),
                ports.settingsVerifier(),
                ports.repositories(),
                ports.ledgers(),
                plans,
                ports.grants(),
                ports.runs(),
                stateStore,
                ports.rounds(),
                clock,
                clock,
                ports.admissionHealth(),
                ports.secrets(),
                Optional.empty());
    }

    /** The real port, but this happens after each call of one of its methods. */
    public static <P> P then(Class<P> port, P real, String name, Runnable happens) {
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, (proxy, method, given) -> {
                    Object answer = method.invoke(real, given);
                    if (method.getName().equals(name)) {
                        happens.run();
                    }
                    return answer;
                }));
    }

    public StateView state() {
        return new StateView(world.ports().stateStore().find(Shop.STACK).orElseThrow());
    }

    /** A run asks for its assignment and hands its product over. */
    private void hand(RunApi desk, RunKind kind, RunApi.Delivery product) {
        if (desk.assignment(pod(kind)).isEmpty() || desk.deliver(pod(kind), product) != RunApi.Receipt.STORED) {
            throw new IllegalStateException("no " + kind.word() + " run is wanted");
        }
    }

    private RunPod pod(RunKind kind) {
        int round = change().getStatus().round;
        return new RunPod(
                kind,
                "a-namespace",
                "a-pod",
                "a-pod-uid",
                kind.word() + (round == 1 ? "" : "-r" + round) + "-1",
                change().getMetadata().getUid(),
                round);
    }

    /** As often as a role wants to look again at once. */
    private void passes(ChangeReconciler role) {
        long again;
        int reconciles = 0;
        do {
            assertThat(reconciles++).as("reconciles in a row").isLessThan(200);
            again = role.reconcile(change(), null).getScheduleDelay().orElseThrow();
        } while (again == RequeueIntervals.AT_ONCE.toMillis());
    }
}
