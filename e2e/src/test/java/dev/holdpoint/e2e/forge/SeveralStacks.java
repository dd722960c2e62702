package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.attestor.AttestorWiring;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.e2e.runner.EnginePods;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.DelayedLister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.QueuedBatches;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.RoleQueues;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.gate.ShopGate;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One operator and one attestor that work on all changes of a {@link ForgeShop} at once, with the real engine in every run. The
 * test plays the people.
 */
final class SeveralStacks {

    /** How long nothing may happen. A forge reports a push or a review a moment after it has accepted it. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    final PendingRuns runs = new PendingRuns();

    /** Called in an apply pod's thread once its change is {@code Applying}. The pod waits meanwhile, so this may {@link #poll}. */
    Consumer<RunRequest> onClaim = run -> {};

    /** The stacks in the order in which their apply runs ended. */
    final List<String> applies = new ArrayList<>();

    /** The runs that the test lets start. */
    Predicate<RunRequest> playing = run -> true;

    /** Called before each plan run. */
    Consumer<RunRequest> onPlan = run -> {};

    /** The apply runs whose engine fails. */
    Predicate<RunRequest> failing = run -> false;

    /** What people do while an engine applies. The roles see it together with the outcome. */
    Runnable duringApply = () -> {};

    /** Counts from the next {@link #restart}. */
    int concurrentPlans = Installation.USUAL_CONCURRENT_PLANS;

    /** How late all informers are, from the next poll on. */
    Duration informerLag = Duration.ZERO;

    /** The fetches and pushes of both roles, without those of apply pods. */
    final AtomicInteger conversations = new AtomicInteger();

    private volatile Optional<String> acting = Optional.empty();

    private final ShopWorld world;
    private final HostedRepository hosted;
    final EnginePods pods;
    private final Ports usual;
    private final Ports ports;
    private ControllerWiring controller;
    private AttestorWiring attestor;
    private RoleQueues queues;
    private QueuedBatches batches;
    private DelayedLister objects;
    private DelayedRuns jobs;

    /** By change and round. Both roles render the same plan with the same engine. */
    private final Map<String, RunApi.Delivery> renders = new HashMap<>();

    SeveralStacks(ForgeShop shop, Path folder) {
        world = shop.world;
        hosted = shop.hosted;
        pods = new EnginePods(folder);
        usual = shop.roles.with(world.ports().plans(), world.ports().stateStore());
        ports = ports(usual.repositories(), usual.ledgers());
        restart();
    }

    private Ports ports(
            Function<ChangeRepository, Repository> repositories, Function<ChangeRepository, LedgerReader> ledgers) {
        return new Ports(
                usual.settings(),
                usual.settingsVerifier(),
                repositories,
                ledgers,
                usual.plans(),
                usual.grants(),
                runs,
                usual.stateStore(),
                usual.rounds(),
                usual.clock(),
                usual.steady(),
                usual.admissionHealth(),
                SecretStore.NONE,
                Optional.empty());
    }

    /** Each role has its own copy of the repository, whose refs only its polls and its own reads renew. */
    private RoleDependencies dependencies(String account) {
        Repository git = world.rolesRepository(
                        () -> Duration.between(Shop.NOW, world.now).toNanos(), conversations::incrementAndGet)
                .keepingRefsFor(Duration.ofSeconds(5));
        LedgerReader ledger = new GitLedgerReader(
                git, world.shop.root(), Optional.of(world.shop.key("attestor").key()));
        Forge forge = hosted.forge(account);
        return new RoleDependencies(
                        world.kube.client(),
                        ports(any -> git, any -> ledger),
                        OperatorSignatures::good,
                        Duration.ofMinutes(1),
                        Runnable::run,
                        any -> forge,
                        objects)
                .with(batches)
                .withInformers(objects, jobs);
    }

    /** Starts operator and attestor anew, with nothing in memory. */
    void restart() {
        runs.rolesRestarted();
        objects = new DelayedLister(world.kube.client(), world.ports().steady());
        jobs = new DelayedRuns(runs, world.ports().steady());
        batches = new QueuedBatches(world.ports().steady());
        controller = new ControllerWiring(dependencies("operator"), world.shop.key("ada"), concurrentPlans);
        RoleDependencies parts = dependencies("attestor");
        Ledger ledger = ((GitLedgerReader) parts.ports().ledgers().apply(world.repository()))
                .writer(world.shop.key("attestor"));
        attestor = new AttestorWiring(
                parts,
                any -> ledger,
                new PendingSettings(new CanonicalSettings(), world.shop.root()),
                RecoveryPointLookups.none(world.ports().steady()),
                Optional.empty());
        queues = new RoleQueues(
                world.changes(),
                world.ports().steady(),
                controller.reconciler(),
                attestor.reconciler(),
                controller.pullRequests());
    }

    /** From now on, records each role's requests to the API server, without those of its informers. */
    Map<String, List<String>> recordRequests() {
        Map<String, List<String>> requests = Map.of(
                RunRoles.OPERATOR, new CopyOnWriteArrayList<>(), RunRoles.ATTESTOR, new CopyOnWriteArrayList<>());
        world.kube.whenAsked(request -> acting.filter(any -> !queues.isWatching())
                .ifPresent(role -> requests.get(role).add(request)));
        return requests;
    }

    private <T> T as(String role, Supplier<T> work) {
        acting = Optional.of(role);
        try {
            return work.get();
        } finally {
            acting = Optional.empty();
        }
    }

    private void act(String role, Runnable... work) {
        as(role, () -> {
            Stream.of(work).forEach(Runnable::run);
            return role;
        });
    }

    /** Two people sign a new stack, whose folder has its name. */
    void addStack(String name, Consumer<StackSpec> settings) {
        InfrastructureStack stack = world.shop.stack(1);
        stack.getMetadata().setName(name);
        stack.getSpec().path = name;
        stack.getSpec().accounts.plan = name;
        stack.getSpec().accounts.apply = name;
        settings.accept(stack.getSpec());
        world.git.append(world.shop.settings(stack, "ada", "ben"));
        StackState state = new StackState();
        state.getMetadata().setName(name);
        state.getMetadata().setNamespace("holdpoint-state");
        state.setSpec(new StackStateSpec());
        state.getSpec().stack = name;
        state.getSpec().applyAccount = name;
        world.install(stack, state);
    }

    List<InfrastructureChange> changes() {
        List<InfrastructureChange> all = new ArrayList<>();
        world.changes().each(all::add);
        return all;
    }

    /** By stack, the changes with this sequence of a pull request. */
    Map<String, InfrastructureChange> changes(long number, int sequence) {
        return changes().stream()
                .filter(change -> change.getSpec().source.pullRequest != null
                        && change.getSpec().source.pullRequest.number == number
                        && change.getSpec().source.pullRequest.sequence == sequence)
                .collect(Collectors.toMap(ChangeGroup::stack, change -> change));
    }

    String state(String stack) {
        return new StateView(ports.stateStore().find(stack).orElseThrow())
                .current()
                .map(version -> new String(ports.stateStore().bytes(version), StandardCharsets.UTF_8))
                .orElse("");
    }

    /** Lets the roles and their runs work until the condition is true. */
    void workUntil(String what, BooleanSupplier done) throws IOException, InterruptedException {
        Instant end = Instant.now().plus(PATIENCE);
        while (!done.getAsBoolean()) {
            assertThat(Instant.now())
                    .as(() -> "waiting for " + what + ":\n" + told())
                    .isBefore(end);
            String before = told();
            work();
            end = told().equals(before) ? end : Instant.now().plus(PATIENCE);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    private String told() {
        return changes().stream()
                .filter(change -> change.getStatus() != null)
                .map(change -> change.getMetadata().getName() + " " + change.getStatus().phase + ": "
                        + change.getStatus().message)
                .collect(Collectors.joining("\n"));
    }

    /** The runs that wait are played, then the roles poll and reconcile. */
    void work() throws IOException, InterruptedException {
        List<RunRequest> applying = runs.waiting().stream()
                .filter(run -> run.kind() == RunKind.APPLY && playing.test(run))
                .toList();
        schedule(applying);
        for (RunRequest run : applying) {
            if (!waitsForRelease(run)) {
                play(run);
            }
        }
        for (RunRequest run : runs.waiting()) {
            if (run.kind() != RunKind.APPLY && playing.test(run) && !waitsForPlan(run)) {
                begin(run);
                play(run);
            }
        }
        poll();
    }

    void wakeAll() {
        changes().forEach(change -> queues.wake(change.getMetadata().getName()));
    }

    /** Two seconds pass, in which the roles poll and reconcile. */
    void poll() {
        world.now = world.now.plusSeconds(2);
        runs.created = ports.clock().instant();
        objects.refresh(informerLag);
        jobs.refresh(informerLag, queues::wake);
        queues.lag = informerLag;
        act(RunRoles.OPERATOR, () -> controller.takeInPullRequests(Runnable::run));
        act(RunRoles.ATTESTOR, attestor::pollForges);
        queues.inform();
        hosted.advance(Duration.ofSeconds(2));
        act(RunRoles.OPERATOR, controller.watch()::look);
        act(RunRoles.ATTESTOR, attestor.watch()::look, attestor::recordRequests);
        act(RunRoles.OPERATOR, controller::tendPlanQueue);
        List.of(controller.reconciler(), attestor.reconciler(), controller.pullRequests())
                .forEach(this::reconcile);
    }

    /** The operator opens changes for unapplied commits, which {@link #poll} leaves out. */
    void watchBaseBranch() {
        act(RunRoles.OPERATOR, controller.baseBranches());
    }

    /** The informers show the cluster as it is now, and nothing later until {@link #informerLag} is set again. */
    void freezeInformers() {
        objects.refresh(Duration.ZERO);
        jobs.refresh(Duration.ZERO, queues::wake);
        queues.inform();
        informerLag = Duration.ofDays(1);
        queues.lag = informerLag;
    }

    /** The roles do not work while a pod is played, so that pod would wait in vain. */
    private boolean waitsForRelease(RunRequest run) {
        InfrastructureChange change = world.changes().byUid(run.change().uid).orElseThrow();
        return change.getStatus().phase == Phase.Approved
                && Withdrawals.of(change).isEmpty()
                && !isReleased(change);
    }

    /** Whether the ledger names a pod for the change's order. */
    boolean isReleased(InfrastructureChange change) {
        return ports.ledgers()
                .apply(world.repository())
                .read(Optional.empty())
                .intent(ChangeGroup.stack(change), change.getStatus().approval.order)
                .isPresent();
    }

    /** A render pod starts beside its plan pod, which may fail and be started again. */
    private boolean waitsForPlan(RunRequest run) {
        return run.kind() == RunKind.RENDER
                && ports.plans().find(run.change().uid, run.round()).isEmpty();
    }

    private void reconcile(ChangeReconciler role) {
        act(role.equals(attestor.reconciler()) ? RunRoles.ATTESTOR : RunRoles.OPERATOR, () -> untilIdle(role));
    }

    private void untilIdle(ChangeReconciler role) {
        queues.run(role);
        for (int turns = 0; batches.runDue(); turns++) {
            assertThat(turns).as("batches in a row").isLessThan(100);
            queues.inform();
            queues.run(role);
        }
    }

    /** These apply pods get their nodes together, and the attestor reacts before its next poll. */
    void schedule(List<RunRequest> applying) {
        applying.forEach(this::begin);
        if (!applying.isEmpty()) {
            reconcile(attestor.reconciler());
        }
    }

    private void begin(RunRequest run) {
        runs.begin(run);
        queues.wake(run.change().name);
    }

    private void play(RunRequest run) throws IOException, InterruptedException {
        RunApi desk = run.asker().equals(RunRoles.ATTESTOR) ? attestor.desk() : controller.desk();
        RunPod pod = new RunPod(
                run.kind(),
                "a-namespace",
                "a-pod",
                PendingRuns.pod(run),
                PendingRuns.job(run),
                run.change().uid,
                run.round());
        InfrastructureChange change = world.changes().byUid(run.change().uid).orElseThrow();
        Optional<RunApi.Assignment> given = as(run.asker(), () -> desk.assignment(pod));
        if (given.isPresent() && run.kind() == RunKind.APPLY) {
            Function<RunApi.Assignment, ApplyGate> gate =
                    it -> ShopGate.of(world, ports, it, () -> onClaim.accept(run), change, PendingRuns.pod(run));
            if (failing.test(run)) {
                pods.failToApply(given.get(), gate);
            } else {
                pods.apply(given.get(), gate);
            }
            applies.add(run.stack());
            duringApply.run();
        } else if (given.isPresent()) {
            String round = run.change().uid + " " + run.round();
            if (run.kind() == RunKind.PLAN) {
                onPlan.accept(run);
            }
            if (run.kind() == RunKind.RENDER && !renders.containsKey(round)) {
                renders.put(round, pods.product(run.kind(), given.get()));
            }
            RunApi.Delivery product =
                    run.kind() == RunKind.RENDER ? renders.get(round) : pods.product(run.kind(), given.get());
            as(run.asker(), () -> desk.deliver(pod, product));
        }
        runs.end(run);
        queues.wake(run.change().name);
    }
}
