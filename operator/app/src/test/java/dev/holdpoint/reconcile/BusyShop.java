package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.attestor.AttestorWiring;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.git.RecentRefs;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Ledger;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunApi.RunPod;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunRequest;
import dev.holdpoint.ports.Runs;
import dev.holdpoint.ports.SecretStore;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.Shop;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The real controller and attestor with many changes, on a clock that a test moves. The test plays the plan and render pods. */
public final class BusyShop {
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final String NAMESPACE = "agents";

    private final ShopWorld world;
    private final Clock clock;
    private final Runnable afterController;
    private final Map<String, InfrastructureChange> changes = new LinkedHashMap<>();
    private final Map<String, String> versions = new HashMap<>();
    private ControllerWiring controller;
    private AttestorWiring attestor;
    private WorkQueue controlling;
    private WorkQueue displaying;
    private WorkQueue attesting;
    private Instant nextPoll = Instant.MAX;

    /** @param afterController called after each reconcile that may have pushed */
    public BusyShop(ShopWorld world, Clock clock, Runnable afterController) {
        this.world = world;
        this.clock = clock;
        this.afterController = afterController;
    }

    /** Starts both roles afresh, with nothing in memory. */
    public void start(Forges ofOperator, Forges ofAttestor) {
        Ports shop = world.ports();
        Runs runs = runs();
        // As in OperatorCommand.
        Map<String, Repository> recent = new HashMap<>();
        RoleDependencies operator = dependencies(
                runs,
                repository -> recent.computeIfAbsent(
                        repository.getMetadata().getName(),
                        name -> new RecentRefs(
                                shop.repositories().apply(repository),
                                Duration.ofSeconds(1),
                                () -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))));
        controller = new ControllerWiring(operator.with(ofOperator), world.shop.key("ada"));
        attestor = new AttestorWiring(
                dependencies(runs, shop.repositories()).with(ofAttestor),
                repository -> {
                    Ledger ledger = new GitLedger(
                            shop.repositories().apply(repository), world.shop.root(), world.shop.key("attestor"));
                    ledger.read(Optional.empty());
                    return ledger;
                },
                new PendingSettings(new CanonicalSettings(), world.shop.root()),
                RecoveryPointLookups.none(world.ports().steady()),
                Optional.empty());
        controlling = new WorkQueue(controller.reconciler(), changes, clock);
        displaying = new WorkQueue(controller.pullRequests(), changes, clock);
        attesting = new WorkQueue(attestor.reconciler(), changes, clock);
        wakeAll();
    }

    private RoleDependencies dependencies(Runs runs, Function<ChangeRepository, Repository> repositories) {
        Ports shop = world.ports();
        Ports ports = new Ports(
                shop.settings(),
                shop.settingsVerifier(),
                repositories,
                shop.ledgers(),
                shop.plans(),
                shop.grants(),
                runs,
                shop.stateStore(),
                shop.rounds(),
                clock,
                clock,
                shop.admissionHealth(),
                SecretStore.NONE,
                Optional.empty());
        return new RoleDependencies(
                world.kube.client(),
                ports,
                OperatorSignatures::good,
                Duration.ofMinutes(1),
                Runnable::run,
                Forges.NONE,
                Lister.uncached(world.kube.client()));
    }

    /** As after a push to the base branch that concerns no stack. */
    public void wakeAll() {
        changes.keySet().forEach(this::wake);
    }

    /** A run that was started stays in progress. The shop's own scripted runs cannot tell changes apart. */
    private Runs runs() {
        Map<List<Object>, Runs.Observation> started = new HashMap<>();
        InvocationHandler handler = (self, method, arguments) -> {
            if (method.getName().equals("start")) {
                RunRequest run = (RunRequest) arguments[0];
                String job = run.kind().word() + "-" + run.change().name;
                started.put(
                        List.of(run.kind(), run.asker(), run.change().uid, run.round()),
                        new Runs.Observation(
                                job,
                                run.attempt(),
                                Optional.empty(),
                                Optional.empty(),
                                clock.instant(),
                                Optional.of(run.settings().hex()),
                                Optional.empty(),
                                Optional.of(new Runs.Unstarted("")),
                                Optional.empty(),
                                List.of(job)));
                return null;
            }
            return method.getName().equals("find")
                    ? Optional.ofNullable(started.get(List.of(arguments)))
                    : method.invoke(world.runs, arguments);
        };
        return (Runs) Proxy.newProxyInstance(Runs.class.getClassLoader(), new Class<?>[] {Runs.class}, handler);
    }

    /** The agent opens a change, which is planned and published. */
    public void open(String name) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/" + name + ".tf";
        edit.operation = EditOperation.Create;
        edit.content = "locals { more = 1 }\n";
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace(NAMESPACE);
        change.getMetadata().setName(name);
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "More memory";
        change.getSpec().reasoning = "It is slow.";
        change.getSpec().stacks = List.of(Shop.STACK);
        change.getSpec().requester = Shop.AGENT;
        change.getSpec().source = new ChangeSource();
        change.getSpec().source.files = List.of(edit);
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.Pending;
        change.getStatus().round = 1;
        changes.put(name, world.kube.client().resource(change).create());
        wake(name);
        runOperator();
        byte[] plan = ShopPlanFile.of(world.git, "holdpoint/" + NAMESPACE + "/" + name, "opentofu-1.11.14");
        deliver(controller.desk(), name, RunKind.PLAN, new RunApi.Delivery.Plan(plan, ""));
        runOperator();
        deliver(controller.desk(), name, RunKind.RENDER, new RunApi.Delivery.Rendered(ShopAtWork.RENDERED));
        runOperator();
        assertThat(status(name).phase).as(status(name).message).isEqualTo(Phase.AwaitingApproval);
    }

    /** The attestor's render pod delivers; from then on the attestor reads the change's reviews. */
    public void render(String name) {
        deliver(attestor.desk(), name, RunKind.RENDER, new RunApi.Delivery.Rendered(ShopAtWork.RENDERED));
    }

    private void deliver(RunApi api, String name, RunKind kind, RunApi.Delivery product) {
        RunPod pod = new RunPod(
                kind,
                "runs",
                name,
                name,
                kind.word() + "-" + name,
                changes.get(name).getMetadata().getUid(),
                1);
        assertThat(api.assignment(pod)).as(status(name).message).isPresent();
        assertThat(api.deliver(pod, product)).isEqualTo(RunApi.Receipt.STORED);
    }

    public Set<String> names() {
        return changes.keySet();
    }

    public ChangeStatus status(String name) {
        return world.changes().find(NAMESPACE, name).orElseThrow().getStatus();
    }

    /** One turn of both roles: each polls the forge, then reconciles all that is due. */
    public void poll() {
        pollForges();
        untilIdle(() -> {
            runOperator();
            return attesting.runDue(name -> {
                wakeIfWritten(name);
                pollIfDue();
            });
        });
        nextPoll = Instant.MAX;
    }

    private void pollForges() {
        controller.takeInPullRequests(Runnable::run);
        attestor.pollForges();
        nextPoll = clock.instant().plus(POLL_INTERVAL);
    }

    /** The real roles poll on threads of their own, so polls go on during a long series of reconciles. */
    private void pollIfDue() {
        if (!clock.instant().isBefore(nextPoll)) {
            pollForges();
        }
    }

    private void runOperator() {
        untilIdle(() -> {
            boolean busy = controlling.runDue(this::afterPush);
            return displaying.runDue(this::afterPush) || busy;
        });
    }

    private static void untilIdle(BooleanSupplier work) {
        for (int turn = 0; work.getAsBoolean(); turn++) {
            assertThat(turn).as("turns without becoming idle").isLessThan(40);
        }
    }

    private void afterPush(String name) {
        if (wakeIfWritten(name)) {
            afterController.run();
        }
        pollIfDue();
    }

    /** As the informer does. */
    private boolean wakeIfWritten(String name) {
        String version = world.changes()
                .find(NAMESPACE, name)
                .orElseThrow()
                .getMetadata()
                .getResourceVersion();
        boolean written = !version.equals(versions.put(name, version));
        if (written) {
            wake(name);
        }
        return written;
    }

    private void wake(String name) {
        List.of(controlling, displaying, attesting).forEach(queue -> queue.wake(name));
    }
}
