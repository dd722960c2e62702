package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.attestor.AttestorWiring;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.e2e.runner.EnginePods;
import dev.holdpoint.git.RecentRefs;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Ledger;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunApi.RunPod;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunRequest;
import dev.holdpoint.ports.SecretStore;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.RoleQueues;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.RunRoles;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One operator and one attestor that work on all changes of a {@link ForgeShop} at once, with the real engine in every run. The
 * test plays the people.
 */
final class SeveralStacks {

    /** How long nothing may happen. A forge reports a push or a review a moment after it has accepted it. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    final PendingRuns runs = new PendingRuns();

    /** The stacks in the order in which their apply runs ended. */
    final List<String> applies = new ArrayList<>();

    /** The runs that the test lets start. */
    Predicate<RunRequest> playing = run -> true;

    /** Whether only the roles' own polls, wakes and delays start reconciles. Otherwise each turn reconciles every change. */
    boolean eventDriven;

    private final ShopWorld world;
    private final HostedRepository hosted;
    private final EnginePods pods;
    private final Ports usual;
    private final Ports ports;
    private ControllerWiring controller;
    private AttestorWiring attestor;
    private RoleQueues queues;

    SeveralStacks(ForgeShop shop, Path folder) {
        world = shop.world;
        hosted = shop.hosted;
        pods = new EnginePods(folder);
        usual = shop.roles.with(world.ports().plans(), world.ports().stateStore());
        ports = ports(usual.repositories());
        restart();
    }

    private Ports ports(Function<ChangeRepository, Repository> repositories) {
        return new Ports(
                usual.settings(),
                usual.settingsVerifier(),
                repositories,
                usual.ledgers(),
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

    private RoleDependencies dependencies(Ports own) {
        return new RoleDependencies(
                world.kube.client(),
                own,
                OperatorSignatures::good,
                Duration.ofMinutes(1),
                Runnable::run,
                Forges.NONE,
                Lister.uncached(world.kube.client()));
    }

    /** Starts operator and attestor anew, with nothing in memory. */
    void restart() {
        Repository source = ports.repositories().apply(world.repository());
        Repository recent = new RecentRefs(
                source,
                Duration.ofSeconds(1),
                () -> Duration.between(Shop.NOW, world.now).toNanos());
        Forge ofOperator = hosted.forge("operator");
        Forge ofAttestor = hosted.forge("attestor");
        controller = new ControllerWiring(
                dependencies(ports(any -> eventDriven ? recent : source)).with(any -> ofOperator),
                world.shop.key("ada"));
        Ledger ledger = new GitLedger(source, world.shop.root(), world.shop.key("attestor"));
        attestor = new AttestorWiring(
                dependencies(ports).with(any -> ofAttestor),
                any -> {
                    ledger.read(Optional.empty());
                    return ledger;
                },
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
        for (RunRequest run : runs.waiting()) {
            if (playing.test(run) && !waitsForPlan(run)) {
                play(run);
            }
        }
        world.now = world.now.plusSeconds(2);
        runs.created = ports.clock().instant();
        controller.takeInPullRequests(Runnable::run);
        attestor.pollForges();
        queues.inform();
        if (eventDriven) {
            hosted.advance(Duration.ofSeconds(2));
            controller.watch().look();
            attestor.watch().look();
            controller.tendPlanQueue();
        } else {
            queues.wakeAll();
        }
        List.of(controller.reconciler(), attestor.reconciler(), controller.pullRequests())
                .forEach(queues::run);
    }

    /** A render pod starts beside its plan pod, which may fail and be started again. */
    private boolean waitsForPlan(RunRequest run) {
        return run.kind() == RunKind.RENDER
                && ports.plans().find(run.change().uid, run.round()).isEmpty();
    }

    private static void reconcile(ChangeReconciler role, InfrastructureChange change) {
        for (int reconciles = 0; role.step(change).equals(RequeueIntervals.AT_ONCE); reconciles++) {
            assertThat(reconciles).as("reconciles in a row").isLessThan(200);
        }
    }

    private void play(RunRequest run) throws IOException, InterruptedException {
        RunApi desk = run.asker().equals(RunRoles.ATTESTOR) ? attestor.desk() : controller.desk();
        RunPod pod = new RunPod(
                run.kind(),
                "a-namespace",
                "a-pod",
                ShopAtWork.POD,
                PendingRuns.job(run),
                run.change().uid,
                run.round());
        InfrastructureChange change = world.changes().byUid(run.change().uid).orElseThrow();
        runs.begin(run, ShopAtWork.POD);
        if (run.kind() == RunKind.APPLY) {
            reconcile(attestor.reconciler(), change);
        }
        Optional<RunApi.Assignment> given = desk.assignment(pod);
        if (given.isPresent() && run.kind() == RunKind.APPLY) {
            pods.apply(given.get(), it -> ShopGate.of(world, ports, it, () -> {}, change));
            applies.add(run.stack());
        } else if (given.isPresent()) {
            desk.deliver(pod, pods.product(run.kind(), given.get()));
        }
        runs.end(run);
        queues.wake(run.change().name);
    }
}
